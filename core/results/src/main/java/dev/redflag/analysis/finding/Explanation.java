package dev.redflag.analysis.finding;

import dev.redflag.analysis.finding.Finding.Confidence;
import java.util.ArrayList;
import java.util.List;

/** Says in one line why the two accesses of a finding race. */
public final class Explanation {
  private static final String SHARED = " (shared)";

  private Explanation() {}

  /** One sentence or two, without a line break. */
  public static String of(Finding finding) {
    String ofEvidence = ScheduleFindings.explain(finding);
    if (ofEvidence != null) {
      return ofEvidence;
    }
    if (finding.unseen()) {
      return "The value changed while the thread waited before its access, so nothing orders the two"
          + " accesses; the code that wrote it is not instrumented"
          + (finding.kind() == Finding.Kind.ARRAY
              ? ": only array accesses in the same class are watched."
              : ": it may be JDK, native or reflective code, or a call that began before the"
                  + " instrumentation was added.");
    }
    if (finding.context().doubt() != null) {
      return "Suspected, not proved: " + locks(finding) + ". " + finding.context().doubt();
    }
    String start =
        finding.caught()
            ? "Both threads were caught here at the same time, so nothing orders the two accesses: "
            : finding.confidence() == Confidence.PROVED
                ? "Nothing orders the two accesses: "
                : finding.accuracy() == null
                    ? "Suspected, not proved, since no lock protects all accesses: "
                    : "Suspected, not proved (" + finding.accuracy() + "): ";
    return start + locks(finding) + ".";
  }

  /**
   * The same at length, a clause a line: what each thread held, and what would have ordered them.
   */
  public static List<String> details(Finding finding) {
    if (!finding.kind().isRace()) {
      return Evidence.of(finding).steps().stream()
          .map(step -> Printable.of(step.heading() + " at " + step.place()))
          .toList();
    }
    List<String> lines = new ArrayList<>();
    FindingAccess current = finding.current();
    FindingAccess earlier = finding.earlier();
    lines.add(held(earlier));
    lines.add(held(current));
    if (finding.context().evidence() != null && finding.confidence() != Confidence.PROVED) {
      lines.add("in this run a lock ordered the two accesses, but they do not both hold it");
      return lines;
    }
    if (Evidence.of(finding).isConfirmed()) {
      lines.add(
          "in a steered run nothing ordered the two accesses, although a lock may order them in other runs");
      return lines;
    }
    if (isLocksetWarning(finding)) {
      lines.add("no lock protects all accesses, but other synchronization may order them");
      return lines;
    }
    for (FindingAccess access : List.of(earlier, current)) {
      if (access.synchronization() != null) {
        lines.add("thread \"" + Printable.of(access.thread()) + "\" " + access.synchronization());
      }
    }
    lines.add(
        "no happens-before edge leads from the "
            + earlier.kind()
            + " by thread \""
            + Printable.of(earlier.thread())
            + "\" to the "
            + current.kind()
            + " by thread \""
            + Printable.of(current.thread())
            + "\"; a common lock, a volatile or atomic variable, a thread start or join, a queue or a"
            + " future would create one");
    return lines;
  }

  /** Returns true if the detector has not shown that the accesses are unordered. */
  private static boolean isLocksetWarning(Finding finding) {
    return finding.confidence() != Confidence.PROVED && finding.context().doubt() == null;
  }

  private static String held(FindingAccess access) {
    String locks =
        !access.locksKnown()
            ? "locks that were not recorded"
            : access.locks().isEmpty() ? "no lock" : String.join(", ", access.locks());
    return "at its "
        + access.kind()
        + ", thread \""
        + Printable.of(access.thread())
        + "\" held "
        + locks;
  }

  private static String locks(Finding finding) {
    FindingAccess current = finding.current();
    FindingAccess earlier = finding.earlier();
    if (finding.caught() && !(current.locksKnown() && earlier.locksKnown())) {
      return "Redflag could not determine which locks "
          + (current.locksKnown()
              ? "the second thread holds"
              : earlier.locksKnown() ? "the first thread holds" : "they hold");
    }
    if (!earlier.locksKnown() && isLocksetWarning(finding)) {
      return "the locks of the earlier access were not recorded";
    }
    if (!earlier.locksKnown()) {
      return "no lock or other synchronization connects them (the locks of the earlier one were not recorded)";
    }
    List<String> mine = current.locks();
    List<String> theirs = earlier.locks();
    if (mine.isEmpty() && theirs.isEmpty()) {
      return "neither thread holds a lock";
    }
    if (mine.isEmpty() || theirs.isEmpty()) {
      FindingAccess holder = mine.isEmpty() ? earlier : current;
      return "only thread \"" + Printable.of(holder.thread()) + "\" holds a lock";
    }
    List<String> common = common(mine, theirs);
    if (common.isEmpty()) {
      return "each thread holds a lock, but the locks differ";
    }
    return "both hold "
        + String.join(", ", common)
        + ", which does not order them (a shared lock, such as a read lock, excludes no reader)";
  }

  private static List<String> common(List<String> mine, List<String> theirs) {
    List<String> common = new ArrayList<>();
    for (String lock : mine) {
      String name = bare(lock);
      if (theirs.contains(name) || theirs.contains(name + SHARED)) {
        common.add(name);
      }
    }
    return common;
  }

  private static String bare(String lock) {
    return lock.endsWith(SHARED) ? lock.substring(0, lock.length() - SHARED.length()) : lock;
  }
}
