package dev.redflag.explore.search;

import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Notice;
import dev.redflag.explore.runtime.model.Points;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.text.Plural;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Suggests stale reads after a search without them, and reports what a search with them dropped.
 */
final class MemoryNotices {
  private static final Pattern WEAK_ACCESS =
      Pattern.compile(
          "(VarHandle|Unsafe|Atomic\\w+)\\.(lazySet|putOrdered\\w+|\\w+(Plain|Opaque|Acquire|Release|Fence))|VarHandle\\.[gs]et");

  /** The races whose harm is usually a stale read. */
  private static final Set<RaceClass> PATTERNS =
      Set.of(RaceClass.DOUBLE_CHECKED_LOCKING, RaceClass.UNSAFE_PUBLICATION, RaceClass.FLAG);

  private final Explorer explorer;
  private long dropped;

  MemoryNotices(Explorer explorer) {
    this.explorer = explorer;
  }

  void add(Trace trace) {
    dropped += trace.droppedValues();
  }

  /** Adds the notices of a search that has ended. */
  void publish(String subject) {
    if (dropped > 0) {
      RunNotices.add(
          Notice.Kind.WARNING,
          "the schedules of "
              + subject
              + " dropped "
              + Plural.of(dropped, "older value")
              + " that reads might have returned. A smaller test keeps them all.");
    } else if (!explorer.options.weakMemory() && mayReadStale()) {
      RunNotices.add(
          Notice.Kind.HINT,
          "this code may depend on the order of its memory accesses. To explore stale reads too, add --weak-memory (in a build, -Dredflag.weakMemory).");
    }
  }

  private boolean mayReadStale() {
    return Points.all().stream()
            .anyMatch(point -> point.project && WEAK_ACCESS.matcher(point.subject).matches())
        || explorer.findings.get().stream()
            .anyMatch(finding -> !finding.suppressed() && PATTERNS.contains(finding.raceClass()));
  }
}
