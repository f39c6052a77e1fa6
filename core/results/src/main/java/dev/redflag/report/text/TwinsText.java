package dev.redflag.report.text;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import dev.redflag.text.ShellWords;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The sentences about the tests that ran as twins. */
@NullMarked
public final class TwinsText {
  private static final int SUGGESTED_CLASSES = 3;
  private static final int NAMED_TESTS = 20;

  private TwinsText() {}

  /** Returns the sentences about the tests. */
  public static String of(Twinning twins) {
    StringBuilder out = new StringBuilder();
    out.append(
        twins.twinned()
            + " of "
            + Plural.of(twins.tests(), twins.all() ? "test" : "marked test")
            + " ran as twins");
    out.append('.');
    int unfinished = twins.unfinished().size();
    if (unfinished > 0) {
      out.append(" Skipped " + unfinished + " that threw or blocked, or ran too long.");
    }
    Map<String, Set<String>> byReason = new TreeMap<>();
    for (Remark test : twins.notTwinned()) {
      byReason
          .computeIfAbsent(test.reason(), reason -> new LinkedHashSet<>())
          .add(withoutPackage(test.name()));
    }
    byReason.forEach(
        (reason, names) ->
            out.append(" Not twinned, because " + reason + ": " + FirstNames.of(names) + "."));
    return Printable.of(out.toString());
  }

  /** Returns the sentence that names the tests whose assertions failed, or an empty string. */
  public static String ofFailedAssertions(Twinning twins) {
    List<String> tests = twins.failedAssertions().stream().map(TwinsText::withoutPackage).toList();
    if (tests.isEmpty()) {
      return "";
    }
    int named = Math.min(tests.size(), NAMED_TESTS);
    return Printable.of(
        "Assertions failed as twins, because of a concurrency bug or of the other twin's data, in: "
            + String.join(", ", tests.subList(0, named))
            + (named < tests.size() ? " and " + (tests.size() - named) + " more." : "."));
  }

  private static String withoutPackage(String test) {
    return test.replaceFirst("^[^#]*\\.", "");
  }

  /**
   * Returns the sentences about the instances that the twins did not share, each after a space.
   *
   * @param untested the classes that are written for several threads, and that no two have used
   */
  static String adviseSharing(Twinning twins, List<String> untested) {
    boolean onlyStatic = twins.onlyStatic() && twins.twinned() > 0;
    List<String> likely =
        twins.unshared().stream().filter(untested::contains).limit(SUGGESTED_CLASSES).toList();
    return (onlyStatic ? " The twins shared no instance, so only static state was checked." : "")
        + (likely.isEmpty()
            ? ""
            : " Name the classes that threads share in the option thread-safe, for example: "
                + Printable.of(
                    ShellWords.quote(OptionStyle.CURRENT.threadSafe(String.join(",", likely)))));
  }
}
