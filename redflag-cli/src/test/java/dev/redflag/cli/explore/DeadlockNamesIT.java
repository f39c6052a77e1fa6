package dev.redflag.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.testkit.jvm.Jdk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A deadlock names its locks by their fields, with and without the scheduler. */
@Tag("full")
class DeadlockNamesIT {
  @TempDir static Path classes;
  @TempDir Path directory;

  @BeforeAll
  static void compile() throws IOException {
    Exploring.compile(Jdk.running(), "locks", classes, classes.toString());
  }

  private Exploring user() {
    return new Exploring(Jdk.running(), directory, classes);
  }

  private Failure explore(String scenario) throws IOException {
    user().explore("--seed 1", "Locks " + scenario);
    return user().run().failures().get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "helper, Locks.files, Locks.flush, Locks.pages, Locks.evict",
    "monitors, Locks.stock, Locks.buy, Locks.ORDERS, Locks.cancel",
    "pair, Locks.stock, Locks.restock, Locks.ORDERS, Locks.audit",
    "parts, Locks.index, Locks.rebuild, Locks.byKey, Locks.update"
  })
  void explorationMarksTheCycleAndAdvisesOneOrderAtTheCallers(
      String scenario, String first, String takesFirst, String second, String takesSecond)
      throws IOException {
    Failure failure = explore(scenario);

    assertThat(failure.details())
        .filteredOn(line -> line.endsWith("<-- in the cycle"))
        .satisfiesExactly(
            line -> assertThat(line).contains(" in " + first + ",", takesFirst + "("),
            line -> assertThat(line).contains(" in " + second + ",", takesSecond + "("));
    assertThat(failure.fix())
        .containsSubsequence(
            "\"one\" takes " + first + " at " + takesFirst,
            "before " + second + " at " + takesFirst,
            "\"two\" takes " + second + " at " + takesSecond,
            "in the same order on every path");
  }

  @Test
  void aLockOutsideTheCycleHasItsNameAndNoMark() throws IOException {
    assertThat(explore("helper").details())
        .filteredOn(line -> line.contains("in Locks.names,"))
        .singleElement()
        .asString()
        .doesNotContain("cycle");
  }

  @Test
  void oneFieldOfTwoInstancesNeedsAKey() throws IOException {
    Failure failure = explore("instances");

    assertThat(String.join("\n", failure.details()))
        .contains("in Locks$Purse.lock #1", "in Locks$Purse.lock #2");
    assertThat(failure.fix()).contains("by a unique key");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          helper    | Locks.files, Locks.pages  | Locks.files      | Locks.flush
          monitors  | Locks.ORDERS, Locks.stock | Locks.stock      | Locks.buy
          parts     | Locks.byKey, Locks.index  | Locks.index      | Locks.rebuild
          instances | Locks$Purse.lock          | Locks$Purse.lock | Locks$Purse.pay
          """)
  void aDeadlockThatOccursHasTheSameNames(String scenario, String locks, String held, String by)
      throws IOException {
    String java = Jdk.running().java().toString();
    String console =
        user()
            .redflag(
                "run",
                "--deadlocks",
                "--json",
                "run.json",
                "--",
                java,
                "-Dforce=true",
                "-cp",
                classes.toString(),
                "Locks",
                scenario)
            .stderr();

    List<Finding> findings = user().run().findings();
    assertThat(findings).as(console).extracting(Finding::variable).containsOnly(locks);
    assertThat(console).containsPattern("Cycle: (.* in \\S+) -> .* in \\S+ -> \\1");
    assertThat(Evidence.of(findings.get(0)).steps(Role.HOLDS))
        .filteredOn(step -> step.thread().equals("one"))
        .singleElement()
        .satisfies(
            step -> {
              assertThat(step.subject()).endsWith(" in " + held);
              assertThat(step.stack().stream().limit(2)).anyMatch(at -> at.startsWith(by + "("));
            });
  }
}
