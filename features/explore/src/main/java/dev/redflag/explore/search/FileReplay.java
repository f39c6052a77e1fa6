package dev.redflag.explore.search;

import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.strategy.Replay;
import dev.redflag.explore.story.Failures;
import dev.redflag.explore.story.Story;
import dev.redflag.explore.story.ThreadNames;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the schedule of a file, and names the first step that differs if the code has changed. */
public record FileReplay(Subject subject, ScheduleFile file) {
  /**
   * The result of a replay.
   *
   * @param error the exception of the failure
   * @param difference a sentence about the first step that the subject did not take
   */
  public record Result(
      ExploredTest test,
      @Nullable Failure failure,
      @Nullable Throwable error,
      @Nullable String difference) {}

  /**
   * Replays the schedule. The caller has the detector's hooks off.
   *
   * @param mayRunTwice whether a second run may follow one that has passed. The recorded run found
   *     initialized what the first run of a test initializes lazily.
   * @param reportsRaces false if the replay only confirms a failure
   */
  public Result run(boolean mayRunTwice, boolean reportsRaces, long limitMillis) {
    long start = System.nanoTime();
    List<Decision> steps = Plan.stepsOf(file);
    Plan plan = Plan.of(subject, file).reportingRaces(reportsRaces);

    Replay replay = replayOf(steps);
    Outcome outcome = plan.run(replay, limitMillis);
    // A second run with the same random numbers may collide with what the first one has stored.
    boolean mayDiffer = replay.difference() != null || !outcome.drewRandomNumbers();
    if (mayRunTwice && mayDiffer && outcome.ending() instanceof Ending.Passed) {
      replay = replayOf(steps);
      outcome = plan.run(replay, limitMillis);
    }
    boolean failed = outcome.ending().isFailure();
    Replay.Difference difference = replay.difference();
    String outside = outcome.outsideCause();
    ExploredTest test =
        new ExploredTest(
            subject.name(),
            1,
            1,
            outside == null ? 0 : 1,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start),
            failed ? ExploredTest.Stopped.FAILURE : ExploredTest.Stopped.SCHEDULES,
            null,
            outside,
            null);
    if (failed) {
      Throwable error = outcome.ending() instanceof Ending.Thrown thrown ? thrown.error() : null;
      Failure failure =
          Failures.describe(
              subject.name(),
              subject.loader(),
              outcome,
              subject.output(),
              decisiveSteps(outcome.trace()));
      Doubt doubt = Doubt.of(outcome.ending(), true);
      return new Result(
          test, doubt == null ? failure : failure.asSuspected(doubt.note), error, null);
    }
    String text = difference == null ? null : describe(difference, steps.size(), outcome);
    if (outcome.ending() instanceof Ending.Abandoned given) {
      text = "the replay did not end, because it has " + given.reason() + ".";
    }
    return new Result(test, null, null, text);
  }

  private Replay replayOf(List<Decision> steps) {
    Replay replay = new Replay(steps, file.rules().equals(ScheduleFile.VERSION_1));
    replay.reading(file.stale());
    return replay;
  }

  /**
   * A replay makes no experiments. It keeps the file's marks if it has switched at the same steps.
   */
  private List<Integer> decisiveSteps(Trace trace) {
    boolean same =
        trace.steps().stream()
            .map(Decision::thread)
            .toList()
            .equals(file.steps().stream().map(ScheduleFile.Entry::thread).toList());
    return (same && !file.decisive().isEmpty()) ? file.decisive() : Story.fewPreemptions(trace);
  }

  private static String describe(Replay.Difference difference, int length, Outcome outcome) {
    Decision expected = difference.expected();
    Decision actual = difference.actual();
    return "the replay differs at step "
        + (difference.index() + 1)
        + " of "
        + length
        + ". In the schedule, "
        + new ThreadNames(outcome.threads()).quoted(expected.thread())
        + " "
        + describe(expected)
        + ". Now it "
        + (actual == null ? "cannot run there" : describe(actual))
        + ". If the code has changed, explore it again without the option replay.";
  }

  private static String describe(Decision step) {
    String location = step.location();
    return Story.action(step) + (location.isEmpty() ? "" : " at " + location);
  }
}
