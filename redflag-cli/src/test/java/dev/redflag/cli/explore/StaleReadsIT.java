package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** With weak memory, exploration shows the harm of a missing volatile, and nothing impossible. */
@Tag("full")
class StaleReadsIT {
  /**
   * For each shape, an outcome that any order of threads can have, and the one that needs a stale
   * read. The memory model forbids that outcome at each "no". At each "-", it allows the outcome,
   * but Redflag does not produce it.
   */
  private static final String LITMUS =
      """
      shape             usual stale FIELD PLAIN OPAQUE RELEASE_ACQUIRE LAZY_SET HALF_FENCES FULL_FENCES VOLATILE
      store-buffering   01    00    yes   yes   yes    yes             yes      yes         no          no
      message-passing   11    10    yes   yes   yes    no              no       no          no          no
      coherence         01    10    -     -     no     no              no       no          no          no
      independent-reads 1111  1010  yes   yes   yes    yes             no       yes         no          no
      final-fields      11    10    yes   yes   yes    no              no       no          no          no
      final-fields      11    01    no    no    no     no              no       no          no          no
      final-fields      11    00    no    no    no     no              no       no          no          no
      """;

  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.oldest(), "memory", classes, Exploring.junit());
    Javac.compile(
        Jdk.oldest(),
        List.of(Exploring.SOURCES.resolve("tests/RunTests.java")),
        classes,
        "-cp",
        Exploring.junit());
  }

  static List<Jdk> jdks() {
    return Jdk.all();
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void litmusTestsHaveTheAllowedOutcomesAndNoForbiddenOne(Jdk jdk) throws IOException {
    Outcome outcome = new Exploring(jdk, directory, classes).test("--seed 1", "Litmus");
    assertThat(user().run().failures()).as(outcome.stderr()).isEmpty();

    Set<String> seen = new TreeSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "outcomes-*")) {
      for (Path file : files) {
        seen.addAll(Files.readAllLines(file));
      }
    }
    List<String[]> rows = LITMUS.lines().map(line -> line.split(" +", -1)).toList();
    for (String[] row : rows.subList(1, rows.size())) {
      for (int column = 3; column < row.length; column++) {
        String test = row[0] + " " + rows.get(0)[column] + " ";
        assertThat(seen).contains(test + row[1]);
        assertThat(seen.contains(test + row[2]))
            .as(test + row[2])
            .isEqualTo(row[column].equals("yes"));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Config             | reads Config.port -> 0, a stale value; thread " | declare Config.instance volatile.
          BehindFlag         | "loader" wrote 2.5 at BehindFlag.main:          | declare BehindFlag.ready volatile.
          PastPlainCalls     | data -> 0, a stale value                        | declare PastPlainCalls.ready volatile.
          ThroughOwnQueue    | data -> 0, a stale value                        | declare ThroughOwnQueue.slot volatile.
          StopFlag           | a loop never ends                               | declare StopFlag.stop volatile.
          CancelByFailedSwap | cancelled -> false, a stale value               | declare CancelByFailedSwap.cancelled volatile.
          FreedUnderReader   | AtomicReference.get -> "old", a stale value     | replace AtomicReference.lazySet at
          """)
  void aBugFailsWithOneStaleReadAndItsRepairPasses(String program, String story, String fix)
      throws IOException {
    Outcome broken = user().explore("--weak-memory --seed 1", "-ea " + program);

    assertThat(broken.status()).as(broken.stderr()).isEqualTo(66);
    assertThat(broken.stderr()).contains(story, "This needs 1 stale read,", "Fix: " + fix);
    assertThat(user().run().openFailures())
        .singleElement()
        .matches(Failure::replayable)
        .extracting(Failure::needs)
        .isEqualTo(List.of("stale-read"));

    assertThat(user().run().findings().stream().limit(1))
        .allMatch(first -> first.context().evidence().harm() != null);

    Outcome fixed =
        user().explore("--weak-memory --seed 1 --schedules 60", "-ea " + program + " fixed");
    assertThat(fixed.status()).as(fixed.stderr()).isZero();
  }

  @ParameterizedTest
  @MethodSource("jdks")
  void benignRacesNeverFail(Jdk jdk) throws IOException {
    Outcome outcome =
        new Exploring(jdk, directory, classes)
            .explore("--weak-memory --seed 1 --schedules 100", "Benign");

    assertThat(user().run().failures()).as(outcome.stderr()).isEmpty();
    assertThat(user().run().exploration().schedules()).isEqualTo(100);
  }

  @Test
  void withoutTheOptionNoReadIsStaleAndTheSummarySuggestsIt() throws IOException {
    Outcome outcome = user().explore("--seed 1 --schedules 60", "Config");

    assertThat(user().run().failures()).as(outcome.stderr()).isEmpty();
    assertThat(outcome.stderr()).containsOnlyOnce("add --weak-memory");
  }

  @Test
  void theAnnotationAppliesToItsTestAndTheReplayNeedsNoOption() throws IOException {
    Outcome outcome = user().test("--seed 1 --no-values", "-ea Annotated");
    List<Failure> failures = user().run().openFailures();

    assertThat(failures)
        .as(outcome.stderr())
        .extracting(Failure::test)
        .containsExactly("Annotated#weak");
    assertThat(outcome.stderr()).contains("add --weak-memory");
    assertThat(failures.get(0).steps().toString())
        .contains("a stale value")
        .doesNotContain("\"old\"", "\"new\"");
    user().test("--replay " + failures.get(0).schedule(), "-ea Annotated");
    assertThat(user().run().openFailures())
        .extracting(Failure::notes)
        .containsExactly(failures.get(0).notes());
  }

  @Test
  void theOptionWithoutExplorationIsNotSilent() {
    Outcome outcome =
        user()
            .redflag(
                "run",
                "--weak-memory",
                "--",
                Jdk.running().java().toString(),
                "-cp",
                classes.toString(),
                "FreedUnderReader");

    assertThat(outcome.stderr()).contains("option 'weak-memory' had no effect");
  }

  @Test
  void aCallIntoTheJdkMayHaveSynchronized() throws IOException {
    Outcome outcome = user().explore("--weak-memory --seed 1 --schedules 100", "ThroughTheJdk");

    assertThat(user().run().failures()).as(outcome.stderr()).isEmpty();
    assertThat(user().run().exploration().schedules()).isEqualTo(100);
  }
}
