package dev.redflag.report.text;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.text.FirstNames;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** The sentences about the tests that ran as twins. */
@NullMarked
public final class TwinsText {
  private TwinsText() {}

  /** Returns the sentences, one for each line of the console. */
  public static List<String> of(Twinning twins) {
    List<String> lines = new ArrayList<>();
    int unfinished = twins.unfinished().size();
    lines.add(
        twins.twinned()
            + " of "
            + Plural.of(twins.tests(), twins.all() ? "test" : "marked test")
            + " ran as twins."
            + (unfinished == 0
                ? ""
                : " "
                    + Plural.of(unfinished, "test")
                    + " threw or blocked, and "
                    + (unfinished == 1 ? "is" : "are")
                    + " reported as skipped."));
    Map<String, Set<String>> byReason = new TreeMap<>();
    for (Twinning.Entry test : twins.notTwinned()) {
      byReason.computeIfAbsent(test.reason(), reason -> new LinkedHashSet<>()).add(test.name());
    }
    byReason.forEach(
        (reason, names) ->
            lines.add(
                Printable.of("Not twinned, because " + reason + ": " + FirstNames.of(names))));
    if (!twins.dropped().isEmpty()) {
      lines.add(
          "Dropped "
              + Plural.of(twins.dropped().size(), "race")
              + " on state that main code does not share. The option verbose shows why.");
    }
    if (twins.all()) {
      lines.add("Only findings decide a run with twins, so it does not replace the ordinary run.");
    }
    return lines;
  }
}
