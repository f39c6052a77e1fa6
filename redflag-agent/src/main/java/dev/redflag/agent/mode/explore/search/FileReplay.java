package dev.redflag.agent.mode.explore.search;

import dev.redflag.agent.mode.explore.search.Explorer.Result;
import dev.redflag.agent.output.RunNotices;
import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.Failure;
import dev.redflag.analysis.explore.ScheduleFile;
import dev.redflag.analysis.run.Notice;
import dev.redflag.runtime.mode.explore.model.Step;
import dev.redflag.runtime.mode.explore.schedule.Outcome;
import dev.redflag.runtime.mode.explore.schedule.Settings.Outsiders;
import dev.redflag.runtime.mode.explore.strategy.Replay;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Runs the schedule of a file, and names the first step that differs if the code has changed. */
record FileReplay(Explorer explorer, Subject subject, ScheduleFile file) {
  private static final long LIMIT_MILLIS = TimeUnit.MINUTES.toMillis(10);

  Result run() {
    List<Step> steps = ScheduleStore.stepsOf(file);
    Plan plan =
        new Plan(
            subject,
            file.seed(),
            file.startNanos(),
            file.startMillis(),
            Set.copyOf(file.racy()),
            Outsiders.ASSUME_QUIET,
            LIMIT_MILLIS);
    Replay replay = new Replay(steps);
    Outcome outcome = plan.run(replay);
    if (replay.repeated() < steps.size() && !subject.isProgram()) {
      // The recorded run found initialized what the first run of a test initializes lazily.
      replay = new Replay(steps);
      outcome = plan.run(replay);
    }
    boolean followed = replay.repeated() == steps.size();
    explorer.setExplored(followed || outcome.ending().isFailure() || explorer.hasExplored());
    if (!followed) {
      RunNotices.add(Notice.Kind.WARNING, difference(steps, replay, outcome));
    }
    if (!outcome.ending().isFailure()) {
      publish(outcome, List.of());
      return Result.PASSED;
    }
    String path = String.valueOf(explorer.options.replay());
    Failure failure = Search.describe(subject, outcome, path, followed, List.of());
    failure = failure.withSuppression(explorer.suppressions.coveringId(failure.id()));
    publish(outcome, List.of(failure));
    return Search.resultOf(failure, outcome);
  }

  private void publish(Outcome outcome, List<Failure> failures) {
    int uncontrolled = outcome.outsideCause() == null ? 0 : 1;
    explorer.log.update(new Exploration(1, 1, uncontrolled, file.seed(), failures, Map.of()));
  }

  private static String difference(List<Step> steps, Replay replay, Outcome outcome) {
    Step expected = steps.get(replay.repeated());
    Step actual = replay.actual();
    return "the replay differs at step "
        + (replay.repeated() + 1)
        + " of "
        + steps.size()
        + ". In the schedule, "
        + new ThreadNames(outcome.threads()).quoted(expected.thread())
        + " "
        + describe(expected)
        + ". Now it "
        + (actual == null ? "cannot run there" : describe(actual))
        + ". If the code has changed, explore it again without the option replay.";
  }

  private static String describe(Step step) {
    String location = step.point().location;
    return Story.action(step) + (location.isEmpty() ? "" : " at " + location);
  }
}
