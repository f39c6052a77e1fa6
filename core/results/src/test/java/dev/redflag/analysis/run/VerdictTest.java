package dev.redflag.analysis.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.Races;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.run.Notice.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerdictTest {
  private static final Tool TOOL = new Tool("1", "fasttrack", "17");
  private static final Finding RACE = Races.onField("a.B.f", "a.B.m", "a.B.m");

  private static Run run(Finding... findings) {
    return new Run(TOOL, List.of(findings), Coverage.NONE);
  }

  private static Verdict ofJvms(Run... runs) {
    return Verdict.of(Run.merge(List.of(runs), TOOL), FailurePolicy.ALL);
  }

  @Test
  void aDependencysRaceFailsOnlyIfAllFindingsDo() {
    Run run = run(Races.inJar("lib.jar", "lib.A.f"));
    assertThat(Verdict.of(run, FailurePolicy.ALL)).isEqualTo(Verdict.RACE);
    assertThat(Verdict.of(run, FailurePolicy.PROJECT)).isEqualTo(Verdict.CLEAN);
    assertThat(Verdict.of(run(RACE), FailurePolicy.PROJECT)).isEqualTo(Verdict.RACE);
  }

  @Test
  void aDoubtfulRaceFailsOnlyOnRequestOrIfItAlsoOccursWithoutDoubt() {
    Run doubtful =
        run(RACE.withContext(FindingContext.UNKNOWN.withDoubt("A call is not modelled.")));
    assertThat(ofJvms(doubtful)).isEqualTo(Verdict.CLEAN);
    assertThat(Verdict.of(doubtful, new FailurePolicy(true, true, true))).isEqualTo(Verdict.RACE);
    assertThat(ofJvms(doubtful, run(RACE))).isEqualTo(Verdict.RACE);
  }

  @Test
  void nothingWasCheckedOnlyIfThatHoldsForEveryJvm() {
    Run idle = run().withNotice(Kind.NOTHING_CHECKED, "No class.");
    assertThat(ofJvms(idle, idle)).isEqualTo(Verdict.NOTHING_CHECKED);
    assertThat(ofJvms(idle, run())).isEqualTo(Verdict.CLEAN);
  }

  @Test
  void oneIncompleteJvmKeepsTheRunFromPassing() {
    Run incomplete = run().withNotice(Kind.INCOMPLETE, "An error.");
    assertThat(ofJvms(run(), incomplete)).isEqualTo(Verdict.INCOMPLETE);
    assertThat(ofJvms(run(RACE), incomplete)).isEqualTo(Verdict.RACE);
  }

  @Test
  void anOptionIsUnusedOnlyIfNoJvmUsedIt() {
    Run unused = run().withNotice(Kind.UNUSED, "No match.");
    assertThat(Run.merge(List.of(unused, unused), TOOL).notices()).hasSize(1);
    assertThat(Run.merge(List.of(unused, run()), TOOL).notices()).isEmpty();
  }
}
