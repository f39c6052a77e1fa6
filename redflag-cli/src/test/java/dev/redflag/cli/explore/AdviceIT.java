package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.FrameworkJars;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A program that fails under exploration gets a fix, and passes once it follows that fix. {@code
 * -Dredflag.advice=REGEX} selects programs by name.
 */
@Tag("full")
class AdviceIT {
  @TempDir Path directory;

  @TestFactory
  Stream<DynamicTest> theAdviceRepairsTheBug() throws IOException {
    return testsOf(Jdk.running(), "Repairs");
  }

  @TestFactory
  Stream<DynamicTest> theAdviceForNewerApisRepairsTheBug() throws IOException {
    Optional<Jdk> newer = Jdk.all().stream().filter(jdk -> jdk.feature() >= 22).findFirst();
    assumeTrue(newer.isPresent(), "needs JDK 22 or later");
    return testsOf(newer.get(), "NewerRepairs");
  }

  private Stream<DynamicTest> testsOf(Jdk jdk, String file) throws IOException {
    Path classes = directory.resolve("classes");
    Path main = directory.resolve("main");
    Javac.compile(jdk, List.of(Exploring.SOURCES.resolve("advice/Echo.java")), main, "-g");
    String libraries =
        String.join(
            File.pathSeparator,
            main.toString(),
            LibraryAdviceIT.buildLibrary(directory),
            FrameworkJars.of("mockito"));
    List<Path> sources =
        Stream.of("advice/" + file, "advice/Repairs", "context/RunTests")
            .distinct()
            .map(name -> Exploring.SOURCES.resolve(name + ".java"))
            .toList();
    Javac.compile(
        jdk,
        sources,
        classes,
        "-g",
        "-nowarn",
        "-cp",
        libraries + File.pathSeparator + Exploring.junit());
    Exploring user = new Exploring(jdk, directory, classes);
    user.redflag("scan", "--json", "run.json", classes.toString());
    List<Candidate> candidates = user.run().openCandidates();
    return AdviceCase.readAll(file).stream()
        .filter(one -> one.name().matches(System.getProperty("redflag.advice", ".*")))
        .map(one -> dynamicTest(one.name(), () -> check(user, libraries, one, candidates)));
  }

  private static void check(
      Exploring user, String libraries, AdviceCase one, List<Candidate> candidates)
      throws IOException {
    String type = one.file() + '$' + one.name();
    String options = one.source().startsWith("--") ? "" : one.source().replaceFirst("^\\w+", "");
    boolean mayHang = one.source().matches(".*--(in-place|deadlocks)");
    Outcome outcome =
        mayHang
            ? user.repeatInPlace("schedules=200,for=2m,seed=1", type, libraries)
            : user.test("--explore --schedules 200 --for 2m --seed 1" + options, type, libraries);
    Run run = user.run();

    assertThat(outcome.stdout()).as(outcome.stderr()).contains("RESULT after() SUCCESSFUL");
    assertThat(run.results().stream().flatMap(result -> result.tests().stream()))
        .as(outcome.stderr())
        .contains(type + "#before")
        .doesNotContain(type + "#after");
    assertThat(user.tests())
        .filteredOn(test -> test.test().endsWith("#after"))
        .singleElement()
        .extracting(ExploredTest::stopped)
        .isIn(ExploredTest.Stopped.SCHEDULES, ExploredTest.Stopped.NOTHING_NEW);
    if (outcome.stdout().contains("silenced()")) {
      assertThat(run.failures()).extracting(Failure::test).contains(type + "#silenced");
    }
    if (one.source().startsWith("--")) {
      // This analysis does not run under exploration.
      user.test(one.source(), "-Dmeet=true " + type, libraries);
      run = user.run();
    }
    Stream<String> fixes = run.findings().stream().map(Advice::of);
    if (one.source().startsWith("story")) {
      fixes =
          run.failures().stream()
              .flatMap(
                  failure -> Stream.concat(failure.details().stream(), failure.notes().stream()));
    } else if (one.source().equals("scan")) {
      fixes = candidates.stream().filter(c -> c.className().equals(type)).map(Candidate::fix);
    }
    assertThat(fixes)
        .as(type)
        .anyMatch(fix -> one.quotes().stream().allMatch(fix::contains), one.quotes().toString());
  }
}
