package dev.redflag.analysis.run;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.scan.Scan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The outcome of one JVM's run, or of several merged.
 *
 * @param tool what made it; of the first where runs of several were merged
 * @param findings ranked, one a race
 * @param coverage what was looked at
 * @param notices what else the user must know about the run
 * @param exploration what schedule exploration did; null if there was none
 * @param rehearsals the results of the option rows; null if it was off
 * @param scan what the static scan found; null if there was none
 */
public record Run(
    Tool tool,
    List<Finding> findings,
    Coverage coverage,
    List<Notice> notices,
    Exploration exploration,
    Rehearsals rehearsals,
    Scan scan) {
  public Run {
    findings = List.copyOf(findings);
    notices = List.copyOf(notices);
  }

  /** A run without exploration, rehearsals and a scan. */
  public Run(Tool tool, List<Finding> findings, Coverage coverage, List<Notice> notices) {
    this(tool, findings, coverage, notices, null, null, null);
  }

  /** Returns this run with other results of exploration, which may be null. */
  public Run withExploration(Exploration other) {
    return new Run(tool, findings, coverage, notices, other, rehearsals, scan);
  }

  /** Returns this run with another result of the scan, which may be null. */
  public Run withScan(Scan other) {
    return new Run(tool, findings, coverage, notices, exploration, rehearsals, other);
  }

  /** Returns this run with other results of rehearsals, which may be null. */
  public Run withRehearsals(Rehearsals other) {
    return new Run(tool, findings, coverage, notices, exploration, other, scan);
  }

  public Run withCoverage(Coverage other) {
    return new Run(tool, findings, other, notices, exploration, rehearsals, scan);
  }

  /** Returns the results of all families, in the order of a report. */
  public List<Result> results() {
    return Stream.of(failures(), rowRaces(), findings, candidates())
        .<Result>flatMap(List::stream)
        .toList();
  }

  /** Returns the results that no suppression covers. */
  public List<Result> openResults() {
    return results().stream().filter(result -> !result.suppressed()).toList();
  }

  /** Returns this run with the suppression that a function gives each result, which may be null. */
  public Run withSuppressions(Function<Result, String> rule) {
    return new Run(
        tool,
        Findings.merge(findings.stream().map(f -> f.withSuppression(rule.apply(f))).toList()),
        coverage,
        notices,
        exploration == null ? null : exploration.mapFailures(f -> f.withSuppression(rule.apply(f))),
        rehearsals == null ? null : rehearsals.map(r -> r.withSuppression(rule.apply(r))),
        scan == null ? null : scan.map(c -> c.withSuppression(rule.apply(c))));
  }

  /** Returns all races on database rows. */
  public List<RowRace> rowRaces() {
    return rehearsals == null ? List.of() : rehearsals.races();
  }

  /** Returns the races on database rows that no suppression covers. */
  public List<RowRace> openRowRaces() {
    return rowRaces().stream().filter(race -> !race.suppressed()).toList();
  }

  /** Returns all candidates of the scan. */
  public List<Candidate> candidates() {
    return scan == null ? List.of() : scan.candidates();
  }

  /** Returns the candidates of the scan that no suppression covers. */
  public List<Candidate> openCandidates() {
    return scan == null ? List.of() : scan.open();
  }

  /** Returns true if this is the result of a scan, and no program was checked. */
  public boolean isScanOnly() {
    return scan != null && coverage.classes() == 0 && findings.isEmpty();
  }

  /** Returns all failed schedules. */
  public List<Failure> failures() {
    return exploration == null ? List.of() : exploration.failures();
  }

  /** Returns the failed schedules that no suppression covers. */
  public List<Failure> openFailures() {
    return exploration == null ? List.of() : exploration.openFailures();
  }

  /** A run without notices. */
  public Run(Tool tool, List<Finding> findings, Coverage coverage) {
    this(tool, findings, coverage, List.of());
  }

  /** Returns this run with other findings, ranked again. */
  public Run withFindings(List<Finding> others) {
    return new Run(tool, Findings.merge(others), coverage, notices, exploration, rehearsals, scan);
  }

  /** Returns this run with one more notice. */
  public Run withNotice(Notice.Kind kind, String text) {
    List<Notice> more = new ArrayList<>(notices);
    more.add(new Notice(kind, text));
    return withNotices(more);
  }

  public Run withNotices(List<Notice> others) {
    return new Run(tool, findings, coverage, others, exploration, rehearsals, scan);
  }

  /** The number of findings that no suppression covers. */
  public int open() {
    int open = 0;
    for (Finding f : findings) {
      open += f.suppressed() ? 0 : 1;
    }
    return open;
  }

  /** The number of findings that a suppression covers. */
  public int suppressed() {
    return findings.size() - open();
  }

  /** One run of many: a race that several JVMs found is one finding. */
  public static Run merge(List<Run> runs, Tool ofNone) {
    List<Finding> findings = new ArrayList<>();
    Set<Untouched> untouched = new LinkedHashSet<>();
    Map<Unmodelled, Long> unmodelled = new LinkedHashMap<>();
    int classes = 0;
    long dropped = 0;
    FastCoverage fast = null;
    Sharing sharing = null;
    Scan scan = null;
    Rehearsals rehearsals = null;
    Exploration exploration = null;
    for (Run run : runs) {
      exploration = Exploration.merge(exploration, run.exploration);
      findings.addAll(run.findings);
      classes += run.coverage.classes();
      dropped += run.coverage.dropped();
      fast = FastCoverage.merge(fast, run.coverage.fast());
      sharing = Sharing.merge(sharing, run.coverage.sharing());
      scan = Scan.merge(scan, run.scan);
      rehearsals = Rehearsals.merge(rehearsals, run.rehearsals);
      untouched.addAll(run.coverage.untouched());
      for (Unmodelled u : run.coverage.unmodelled()) {
        unmodelled.merge(new Unmodelled(u.method(), u.site(), 0), u.calls(), Long::sum);
      }
    }
    List<Unmodelled> calls = new ArrayList<>();
    unmodelled.forEach((u, count) -> calls.add(new Unmodelled(u.method(), u.site(), count)));
    List<Finding> merged = Findings.merge(findings);
    return new Run(
        runs.isEmpty() ? ofNone : runs.get(0).tool,
        merged,
        new Coverage(classes, List.copyOf(untouched), calls, dropped, fast, sharing),
        Notice.merge(runs.stream().map(Run::notices).toList()),
        exploration,
        rehearsals,
        scan == null
            ? null
            : scan.withProofs(merged, rehearsals == null ? List.of() : rehearsals.races()));
  }
}
