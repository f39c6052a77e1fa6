package dev.redflag.report.text;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ExploredTest.Stopped;
import dev.redflag.analysis.explore.Reason;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.text.Plural;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Says why searches have stopped, and what would let them go on. */
@NullMarked
public final class StopText {
  private static final int MAX_NAMED = 5;

  private StopText() {}

  /** Returns the words for the end of one search. They follow "stopped". */
  public static String of(ExploredTest test) {
    Reason reason = test.reason();
    String detail = reason == null ? "" : " (" + reason + ")";
    return switch (test.stopped()) {
      case FAILURE -> "at a failure" + detail;
      case TIME ->
          reason == null
              ? "at the time limit; the options for and total set it"
              : "early: " + reason;
      case SCHEDULES -> "after all schedules" + detail + "; the option schedules runs more";
      case NOTHING_NEW ->
          "early, with no new schedules" + detail + "; the option schedules runs more";
      case NOT_EXPLORED -> "not explored" + (reason == null ? "" : ": " + reason);
    };
  }

  /** Returns one line for each way in which searches have stopped without a failure. */
  static String ofAll(List<ExploredTest> tests) {
    Map<String, List<ExploredTest>> byEnd =
        tests.stream()
            .filter(test -> test.isExplored() && test.stopped() != Stopped.FAILURE)
            // A replay is no search.
            .filter(test -> test.stopped() != Stopped.SCHEDULES || test.schedules() > 1)
            .collect(Collectors.groupingBy(StopText::of, LinkedHashMap::new, Collectors.toList()));
    StringBuilder out = new StringBuilder();
    byEnd.forEach(
        (end, ended) ->
            out.append(Printable.of("Redflag: " + searchesOf(ended) + " stopped " + end + "."))
                .append('\n'));
    return out.toString();
  }

  /** Only an unusual end needs the names of its tests. */
  private static String searchesOf(List<ExploredTest> tests) {
    if (tests.get(0).isProgram()) {
      return "the search";
    }
    boolean named = tests.get(0).reason() != null && tests.size() <= MAX_NAMED;
    return "the search of "
        + (named
            ? tests.stream().map(ExploredTest::test).collect(Collectors.joining(", "))
            : Plural.of(tests.size(), "test"));
  }
}
