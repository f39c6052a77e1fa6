package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.text.Keyed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Something that the user must know about a run, other than a finding.
 *
 * @param kind how the notice affects the result
 * @param text one or more complete sentences that name the cause and the remedy
 */
@NullMarked
public record Notice(Kind kind, String text) {
  public Notice {
    text = Printable.wellFormed(text);
  }

  /** Merges the notices of several JVMs, and drops those that another JVM makes obsolete. */
  static List<Notice> merge(List<List<Notice>> ofJvms) {
    boolean nothingChecked =
        ofJvms.stream().allMatch(all -> all.stream().anyMatch(n -> n.kind == Kind.NOTHING_CHECKED));
    Map<String, Notice> hints = new HashMap<>();
    ofJvms.stream()
        .flatMap(List::stream)
        .filter(n -> n.kind == Kind.HINT)
        .forEach(n -> hints.putIfAbsent(n.lastSentence(), n));
    return ofJvms.stream()
        .flatMap(List::stream)
        .distinct()
        .filter(n -> n.kind != Kind.HINT || hints.containsValue(n))
        .filter(n -> n.kind != Kind.NOTHING_CHECKED || nothingChecked)
        .filter(
            n ->
                (n.kind != Kind.UNUSED && n.kind != Kind.UNMATCHED)
                    || ofJvms.stream().allMatch(all -> all.contains(n)))
        .toList();
  }

  private String lastSentence() {
    return text.substring(text.lastIndexOf(". ") + 1);
  }

  /** How a notice affects the result of a run. */
  public enum Kind implements Keyed {
    /** The result stands. */
    WARNING,
    /**
     * The result stands, but an option had no effect in this JVM. The notice is dropped when runs
     * are merged, unless every JVM has it.
     */
    UNUSED,
    /** A pattern that excludes tests matches none. It is merged like {@link #UNUSED}. */
    UNMATCHED,
    /** The result stands, but what needs an unsupported release of a library was left out. */
    UNSUPPORTED,
    /**
     * Advice that a run needs only once. Of several that end with the same sentence, the first is
     * kept when runs are merged.
     */
    HINT,
    /** A test was skipped because the agent is present. The summary counts these notices. */
    SKIPPED_TEST,
    /** The result stands, but some of the build's tests did not run, so findings may be absent. */
    PARTIAL,
    /** This JVM checked nothing. If no JVM of a run checked anything, the status is 69. */
    NOTHING_CHECKED,
    /** A finding may have been lost, so the run cannot pass. The status is 70. */
    INCOMPLETE;

    /** Returns the kind with this name in files. An unknown name stands for a warning. */
    public static Kind ofKey(String key) {
      for (Kind kind : values()) {
        if (kind.key().equals(key)) {
          return kind;
        }
      }
      return WARNING;
    }
  }
}
