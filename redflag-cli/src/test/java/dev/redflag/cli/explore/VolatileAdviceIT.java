package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Run;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes racing fields volatile, and explores whether the programs then have the right results. */
@Tag("full")
class VolatileAdviceIT {
  private static final Pattern ADVISES_VOLATILE =
      Pattern.compile("make (the field|it final,) volatile|(through|to) a volatile");

  @TempDir Path directory;

  private Exploring compile(String modifier) throws IOException {
    Path classes = directory.resolve("classes-" + modifier);
    String code = Files.readString(Exploring.SOURCES.resolve("advice/Volatiles.java"));
    Path source =
        Files.writeString(
            directory.resolve("Volatiles.java"), code.replace("/*volatile*/", modifier));
    Javac.compile(
        Jdk.running(),
        List.of(source, Exploring.SOURCES.resolve("context/RunTests.java")),
        classes,
        "-g",
        "-nowarn",
        "-cp",
        Exploring.junit());
    return new Exploring(Jdk.running(), directory, classes);
  }

  private Run explore(String modifier, String tests) throws IOException {
    Exploring user = compile(modifier);
    user.test("--explore --in-place --schedules 100 --for 2m --seed 1", "Volatiles$" + tests);
    return user.run();
  }

  @Test
  void eachPatternThatAdvisesVolatileIsRepairedByIt() throws IOException {
    List<RaceClass> advising =
        Stream.of(RaceClass.values())
            .filter(pattern -> ADVISES_VOLATILE.matcher(pattern.repair()).find())
            .toList();

    assertThat(explore("", "Repaired").findings())
        .filteredOn(finding -> ADVISES_VOLATILE.matcher(Advice.of(finding)).find())
        .extracting(Finding::raceClass)
        .containsAll(advising);

    Run repaired = explore("volatile", "Repaired");
    assertThat(repaired.results()).isEmpty();
    assertThat(repaired.exploration().tests()).hasSize(9).allMatch(test -> test.schedules() > 1);
  }

  @Test
  void volatileIsNotAdvisedIfItOnlySilencesTheRace() throws IOException {
    List<Finding> races =
        explore("", "Hidden").findings().stream()
            .filter(finding -> finding.variable().startsWith("Volatiles$Hidden"))
            .toList();

    assertThat(races.stream().map(Finding::variable).distinct()).hasSize(6);
    assertThat(races)
        .allSatisfy(
            race -> {
              assertThat(race.raceClass().benign()).isFalse();
              assertThat(Advice.of(race))
                  .as(race.variable())
                  .doesNotContainPattern(ADVISES_VOLATILE)
                  .containsAnyOf("finish the object before you publish it", "ready too early");
            });

    Run silenced = explore("volatile", "Hidden");
    assertThat(silenced.findings()).isEmpty();
    assertThat(silenced.failures().stream().map(Failure::test).distinct()).hasSize(6);
  }
}
