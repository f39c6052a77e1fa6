package dev.redflag.report.text;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.run.Run;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The text of failed schedules, and the summary of exploration. */
@NullMarked
public final class FailureText {
  /** The words that mark a critical step. */
  public static final String CRITICAL = "the failure depends on this switch";

  /** Of the tests that only depend on time, the console shows the stories of this many. */
  private static final int LATE_STORIES = 3;

  private FailureText() {}

  /**
   * Returns the lines about a run's exploration. A test's failure gets one line, because the test
   * framework has already shown it.
   */
  public static String ofRun(Run run) {
    return ofRun(run, FailureText::replayCommand);
  }

  /**
   * Returns the lines about a run's exploration.
   *
   * @param commands returns the command that replays a failure, which has a schedule file
   */
  public static String ofRun(Run run, Function<Failure, String> commands) {
    Exploration exploration = run.exploration();
    if (exploration == null) {
      return "";
    }
    StringBuilder out = new StringBuilder();
    List<Failure> late = exploration.byMargin();
    List<Failure> onlyListed =
        late.stream().filter(Failure::isOnlyLate).skip(LATE_STORIES).toList();
    for (Failure failure : exploration.failures()) {
      String brief = "Redflag: failure " + failure.id() + " in " + testOf(failure);
      if (failure.fails() && failure.test() != null) {
        out.append(ResultText.join(List.of(brief, replay(failure, commands))));
      } else if (!failure.suppressed() && !onlyListed.contains(failure)) {
        out.append(ResultText.of(describe(failure, commands))).append('\n');
      }
    }
    String tests = ofTests(exploration.tests());
    String more =
        onlyListed.isEmpty()
            ? ""
            : "The HTML and JSON reports have the steps, the fix and the replay line of each.\n";
    return out
        + listOf(late)
        + more
        + (tests.isEmpty() ? "" : "Redflag: " + tests + "\n")
        + StopText.ofAll(exploration.tests())
        + "Redflag: "
        + summary(exploration)
        + "\n";
  }

  private static String listOf(List<Failure> late) {
    List<String> lines = new ArrayList<>();
    for (Failure failure : late) {
      Failure.Margin margin = failure.margin();
      if (margin != null && failure.test() != null) {
        lines.add(
            String.format(
                Locale.ROOT,
                "%7d ms  %s: thread \"%s\"%s",
                margin.millis(),
                testOf(failure),
                margin.thread(),
                at(margin.location())));
      }
    }
    return lines.isEmpty()
        ? ""
        : "Redflag: tests that depend on time, and fail if one thread is this late:\n"
            + ResultText.join(lines);
  }

  /** Returns the clause that states a margin. It follows the name of what fails. */
  public static String ofMargin(Failure.Margin margin) {
    return "fails if thread \""
        + margin.thread()
        + "\" is "
        + margin.millis()
        + " ms late"
        + at(margin.location());
  }

  /** Returns the words that name the place of a stack frame, or nothing if the frame is empty. */
  public static String at(String location) {
    return location.isEmpty() ? "" : " at " + placeOf(location);
  }

  /** Returns the sentence that says how many tests were explored, or nothing for a program. */
  public static String ofTests(List<ExploredTest> tests) {

    if (tests.stream().allMatch(ExploredTest::isProgram)) {
      return "";
    }
    long waiting = tests.stream().filter(test -> !test.isExplored() && test.isOutOfTime()).count();
    return "explored "
        + tests.stream().filter(ExploredTest::isExplored).count()
        + " of "
        + tests.size()
        + " tests"
        + (waiting == 0 ? "" : "; the total time left out " + waiting)
        + ".";
  }

  /** Returns the sentence that says how much was explored. */
  public static String summary(Exploration exploration) {
    int failed = exploration.openFailures().size();
    long suppressed = exploration.failures().stream().filter(Failure::suppressed).count();
    long suspected = exploration.failures().size() - failed - suppressed;
    return "explored "
        + Plural.of(exploration.schedules(), "schedule")
        + " ("
        + exploration.distinct()
        + " distinct"
        + (exploration.uncontrolled() == 0
            ? ""
            : ", " + exploration.uncontrolled() + " uncontrolled")
        + ") with seed "
        + exploration.seed()
        + "; "
        + (failed == 0 ? "no failure" : Plural.of(failed, "failure"))
        + (suspected == 0 ? "" : ", " + suspected + " suspected")
        + (suppressed == 0 ? "." : ", " + suppressed + " suppressed.");
  }

  /** Returns the message of a test that fails under a schedule. */
  public static String ofTest(Failure failure) {
    return Printable.of("Under one schedule, " + failure.message()) + "\n" + ResultText.of(failure);
  }

  /** Returns the lines that a build prints as soon as a test's failure is confirmed. */
  public static String announcement(Failure failure) {
    return ResultText.join(
        List.of(
            "Redflag: under one schedule of " + testOf(failure) + ",",
            "  " + failure.message(),
            "  " + replay(failure)));
  }

  /** Returns the test of a failure, with the name that its framework shows. */
  public static String testOf(Failure failure) {
    return withDisplayName(String.valueOf(failure.test()), failure.names().displayName());
  }

  /** Returns the name of a test, followed by the one that its framework shows. */
  public static String withDisplayName(String test, @Nullable String displayName) {
    return displayName == null ? test : test + " (" + displayName + ")";
  }

  static Description describe(Failure failure, Function<Failure, String> commands) {
    List<String> details = new ArrayList<>();
    if (failure.kind() == Failure.Kind.EXIT && !failure.location().isEmpty()) {
      details.add("    at " + failure.location());
    }
    failure
        .details()
        .forEach(line -> details.add(failure.kind() == Failure.Kind.HANG ? "  " + line : line));
    List<String> output = new ArrayList<>();
    if (!failure.output().isEmpty()) {
      output.addAll(List.of("", "The last output in this schedule:"));
      failure.output().forEach(line -> output.add("    " + line.replace("\t", "  ")));
    }
    List<String> closing = new ArrayList<>();
    closing.addAll(List.of("", "Failure " + failure.id() + ", " + failure.kind().key() + "."));
    if (failure.names().sharedId() != null) {
      closing.add(
          "To accept it in all variants of the test, suppress: Finding " + failure.baselineId());
    }
    closing.add(replay(failure, commands));
    String outcome = (failure.steps().isEmpty() ? "At once, " : "Then ") + failure.message();
    return new Description(
        failure,
        failure.suspected() ? "NOTE: SUSPECTED FAILURE" : "WARNING: FAILED SCHEDULE",
        "failed schedule",
        Objects.requireNonNullElse(failure.test(), "redflag"),
        "Failure " + failure.id() + (failure.test() == null ? "" : " in " + testOf(failure)),
        failure.kind().key(),
        failure.message(),
        failure.test() == null ? List.of() : List.of("Test: " + testOf(failure)),
        List.of(
            Description.Paragraph.of(List.of(outcome)),
            new Description.Paragraph(details, true),
            Description.Paragraph.of(failure.notes()),
            new Description.Paragraph(output, true),
            Description.Paragraph.of(closing)));
  }

  /** Returns the words of one step. Its location may be empty. */
  public static String stepOf(String location, String action, @Nullable String value) {
    return (location.isEmpty() ? "" : placeOf(location) + " ")
        + action
        + (value == null ? "" : " -> " + value);
  }

  /** Shortens a stack frame to its class without the package, its method and its line. */
  public static String placeOf(String location) {
    String type = Frames.className(location);
    String method = Frames.method(location).substring(type.lastIndexOf('.') + 1);
    int colon = location.lastIndexOf(':');
    String line = colon < 0 ? "" : location.substring(colon, location.length() - 1);
    return method.replaceFirst("\\.lambda\\$(\\w+)\\$[\\w$]*$", ".$1") + line;
  }

  /** Returns the sentence that says how to replay a failure. */
  public static String replay(Failure failure) {
    return replay(failure, FailureText::replayCommand);
  }

  private static String replay(Failure failure, Function<Failure, String> commands) {
    if (failure.schedule() == null) {
      return "No schedule file was written.";
    }
    return replayLabel(failure) + " " + commands.apply(failure);
  }

  /** Returns the words that precede the command that replays a failure. */
  public static String replayLabel(Failure failure) {
    return failure.replayable() ? "Replay:" : "Replay (it may not reproduce):";
  }

  /** Returns the way to replay a failure if the command that found it is not known. */
  public static String replayCommand(Failure failure) {
    String file = String.valueOf(failure.schedule());
    String path = file.contains(" ") ? '"' + file + '"' : file;
    return failure.test() == null
        ? "redflag explore --replay " + path + " -- COMMAND"
        : "-Dredflag.replay=" + path;
  }
}
