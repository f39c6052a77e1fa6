package dev.redflag.report.text;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import dev.redflag.text.ShellWords;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The sentences about the tests that ran as twins. */
@NullMarked
public final class TwinsText {
  private static final int SUGGESTED_CLASSES = 3;

  private TwinsText() {}

  /** Returns the sentences about the tests. */
  public static String of(Twinning twins) {
    StringBuilder out = new StringBuilder();
    out.append(
        twins.twinned()
            + " of "
            + Plural.of(twins.tests(), twins.all() ? "test" : "marked test")
            + " ran as twins");
    out.append(twins.all() ? ", which does not replace the ordinary run." : ".");
    int unfinished = twins.unfinished().size();
    if (unfinished > 0) {
      out.append(" Skipped " + unfinished + " that threw or blocked, or ran too long.");
    }
    Map<String, Set<String>> byReason = new TreeMap<>();
    for (Twinning.Entry test : twins.notTwinned()) {
      byReason
          .computeIfAbsent(test.reason(), reason -> new LinkedHashSet<>())
          .add(test.name().replaceFirst("^[^#]*\\.", ""));
    }
    byReason.forEach(
        (reason, names) ->
            out.append(" Not twinned, because " + reason + ": " + FirstNames.of(names) + "."));
    return Printable.of(out.toString());
  }

  /**
   * Returns the sentences about the instances that the twins did not share, each after a space.
   *
   * @param untested the classes that are written for several threads, and that no two have used
   */
  static String adviseSharing(Twinning twins, List<String> untested) {
    boolean onlyStatic = twins.onlyStatic() && twins.twinned() > 0;
    List<String> likely =
        Stream.concat(
                twins.unshared().stream().filter(untested::contains),
                onlyStatic ? twins.unshared().stream() : Stream.empty())
            .distinct()
            .limit(SUGGESTED_CLASSES)
            .toList();
    return (onlyStatic ? " The twins shared no instance, so only static state was checked." : "")
        + (likely.isEmpty()
            ? ""
            : " Name the classes that threads share in the option thread-safe, for example: "
                + Printable.of(
                    ShellWords.quote("-Dredflag.threadSafe=" + String.join(",", likely))));
  }
}
