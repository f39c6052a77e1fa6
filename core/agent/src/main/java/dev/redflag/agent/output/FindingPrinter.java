package dev.redflag.agent.output;

import dev.redflag.agent.options.ReportingOptions;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.StackClusters;
import dev.redflag.report.text.Colors;
import dev.redflag.report.text.FindingText;
import dev.redflag.runtime.race.RaceBreakpoint;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceSink;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports a finding when it occurs. The console gets one block for each variable or object, and a
 * second one if the first lacked its earlier stack trace.
 */
@NullMarked
public final class FindingPrinter implements RaceSink {
  private final JvmFindings findings;
  private final ReportingOptions options;
  private final @Nullable SessionJournal journal;
  private final TestFailures tests;
  private final Consumer<Finding> afterNew;

  /** The findings so far, each with whether it fails the run. Guarded by this object. */
  private final Set<String> reported = new HashSet<>();

  /** The finding that was printed for each group. Guarded by this object. */
  private final Map<String, Finding> printed = new HashMap<>();

  /** The groups that resemble a printed warning, and their clusters. Guarded by this object. */
  private final Set<String> folded = new HashSet<>();

  private final StackClusters clusters = new StackClusters();

  /**
   * Creates the receiver of a JVM's races.
   *
   * @param journal receives every finding, suppressed or not
   * @param afterNew receives each finding that is not suppressed, once
   */
  public FindingPrinter(
      JvmFindings findings,
      ReportingOptions options,
      @Nullable SessionJournal journal,
      TestFailures tests,
      Consumer<Finding> afterNew) {
    this.findings = findings;
    this.options = options;
    this.journal = journal;
    this.tests = tests;
    this.afterNew = afterNew;
  }

  @Override
  public void race(RaceRecord record, boolean repeat) {
    report(findings.add(record).withCount(repeat ? 0 : 1), record);
  }

  /** Returns the ids of this JVM's findings so far. */
  public List<String> ids() {
    return findings.all().stream().map(Finding::id).toList();
  }

  /** Reports a finding that a worker JVM has made for this one. */
  public void imported(Finding finding) {
    findings.add(finding);
    report(finding, null);
  }

  private void report(Finding finding, @Nullable RaceRecord record) {
    if (journal != null) {
      journal.add(finding);
    }
    if (finding.suppressed()) {
      return;
    }
    boolean fails = options.policy().fails(finding);
    if (fails && record != null) {
      tests.add(record, finding);
    }
    boolean hangs = Evidence.of(finding).occurred(); // no launcher or plugin will get to print it
    if (hangs ? !finding.suppressed() : (!options.quiet() && options.policy().shows(finding))) {
      String text = textOf(finding, fails);
      if (!text.isEmpty()) {
        StandardError.write(Colors.forStandardError(text));
      }
    }
    if (isNew(finding, fails)) {
      FlightEvents.tell(finding);
      RaceBreakpoint.offer(finding.variable());
      afterNew.accept(finding);
    }
  }

  private synchronized boolean isNew(Finding finding, boolean fails) {
    return reported.add(
        finding.id() + fails + finding.confidence() + Evidence.of(finding).occurred());
  }

  /** Returns what the console should show of a finding; often nothing. */
  private synchronized String textOf(Finding finding, boolean fails) {
    String group = options.everyFinding() ? finding.id() : RaceGroup.key(finding);
    Finding before = printed.get(group);
    if (before == null
        && !options.everyFinding()
        && StackClusters.isWarning(finding)
        && (folded.contains(group) || clusters.folds(finding))) {
      folded.add(group);
      return "";
    }
    boolean nowProved =
        before != null
            && before.context().evidence() != null
            && before.confidence() != Finding.Confidence.PROVED
            && finding.confidence() == Finding.Confidence.PROVED;
    if (before == null
        || nowProved
        || (Evidence.of(finding).occurred() && !Evidence.of(before).occurred())
        || (fails && !options.policy().fails(before))) {
      printed.put(group, finding);
      tests.notePrinted(finding);
      return FindingText.live(finding, !options.everyFinding());
    }
    if (finding.kind().isRace()
        && !hasBothStacks(before)
        && hasBothStacks(finding)
        && before.id().equals(finding.id())) {
      printed.put(group, finding);
      return FindingText.completion(finding);
    }
    return "";
  }

  private static boolean hasBothStacks(Finding finding) {
    return finding.earlier().wholeStack() || finding.earlier().stack().size() > 1;
  }
}
