package dev.redflag.agent.output;

import dev.redflag.agent.context.FindingContexts;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.race.Races.Tally;
import dev.redflag.runtime.thread.TestCase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The findings of this JVM, with their contexts and suppressions. Safe for several threads. */
@NullMarked
public final class JvmFindings {
  private final FindingContexts contexts;
  private final Suppressions suppressions;

  /**
   * By id. A context is computed when the race occurs, because its classes may be unloaded later.
   * Guarded by this object.
   */
  private final Map<String, Finding> seen = new HashMap<>();

  /**
   * By the id of a race record, the id of the finding that it counts for. Guarded by this object.
   */
  private final Map<String, String> findingIds = new HashMap<>();

  JvmFindings(FindingContexts contexts, Suppressions suppressions) {
    this.contexts = contexts;
    this.suppressions = suppressions;
  }

  /** Adds an occurrence of a race, and returns its finding with a count of 0. */
  Finding add(RaceRecord record) {
    Finding known = seen(Findings.idOf(record));
    if (known != null && isSettled(known) && addsNothing(record, known)) {
      return known.withCount(0);
    }
    Finding ofRecord = suppressions.apply(contexts.findingOf(record));
    // A suppression can name a field inside a JDK object, or the object.
    Finding finding =
        ofRecord.suppressed() ? ofRecord : suppressions.apply(contexts.attribute(record, ofRecord));
    synchronized (this) {
      findingIds.put(ofRecord.id(), finding.id());
      seen.merge(finding.id(), finding, Findings::merge);
    }
    return finding;
  }

  /**
   * Returns true for a proved race on a field between two lines of the project. Other callers of
   * these lines cannot change whose race it is.
   */
  private static boolean isSettled(Finding finding) {
    FindingContext context = finding.context();
    return (finding.kind() == Finding.Kind.FIELD || finding.kind() == Finding.Kind.STATIC)
        && finding.confidence() == Finding.Confidence.PROVED
        && finding.level() == 0
        && context.evidence() == null
        && context.root() == null
        && finding.accesses().stream().allMatch(JvmFindings::isInProject);
  }

  private static boolean isInProject(FindingAccess access) {
    return !access.stack().isEmpty()
        && access.stack().get(0).equals(access.context().projectFrame());
  }

  /** A line such as {@code count++} has several races, which need only one analysis. */
  private static boolean addsNothing(RaceRecord record, Finding known) {
    return record.evidence() == null
        && record.sharedPath() == null
        && hasNoBetterStack(record, known.earlier())
        && known.tests().equals(record.attribution().tests().stream().map(TestCase::name).toList())
        && Findings.classOf(record).compareTo(known.raceClass()) >= 0;
  }

  private static boolean hasNoBetterStack(RaceRecord record, FindingAccess known) {
    return known.wholeStack()
        || (!record.earlier().wholeStack()
            && (known.stack().size() > 1 || record.earlier().stack().length <= 1));
  }

  /** Returns the finding that earlier records with this id have become, if it has their id. */
  private synchronized @Nullable Finding seen(String recordId) {
    return recordId.equals(findingIds.get(recordId)) ? seen.get(recordId) : null;
  }

  /** Adds a finding of another JVM. */
  synchronized void add(Finding finding) {
    seen.merge(finding.id(), finding, Findings::merge);
  }

  /** Returns all findings so far, ranked. */
  List<Finding> all() {
    return ranked(true);
  }

  /**
   * Returns the findings that were added, ranked. It leaves out races that wait for their report.
   */
  List<Finding> added() {
    return ranked(false);
  }

  private List<Finding> ranked(boolean withWaiting) {
    Map<String, Long> counts = new HashMap<>();
    for (Tally tally : Races.tallies()) {
      String id = findingId(Findings.idOf(tally.record()));
      if (id == null && withWaiting) {
        id = add(tally.record()).id();
      }
      if (id != null) {
        counts.merge(id, tally.count(), Long::sum);
      }
    }
    List<Finding> findings = new ArrayList<>();
    synchronized (this) {
      if (seen.isEmpty()) {
        return findings; // Ranking would link many lambdas, which delays the exit of a clean run.
      }
      seen.forEach((id, finding) -> findings.add(finding.withCount(counts.getOrDefault(id, 1L))));
    }
    return Findings.merge(findings);
  }

  private synchronized @Nullable String findingId(String recordId) {
    return findingIds.get(recordId);
  }
}
