package dev.redflag.explore.story;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.schedule.Carriers;
import dev.redflag.explore.runtime.schedule.Ending;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import dev.redflag.explore.runtime.schedule.Initializers;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.report.text.FailureText;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The advice for a failure that has a known shape, and needs nothing but an order of threads. */
record Fixes(Outcome outcome, ThreadNames names) {
  private static final Pattern GETTER =
      Pattern.compile(".*\\.(get(?!And)|is|has|contains|size|peek|can)\\w*");

  /** Returns the repair as a clause, or null if the failure has no known shape. */
  @Nullable String fixOf(List<Interruption> interruptions) {
    Ending.Hang hang = Diagnosis.hangBehind(outcome);
    String ofHang = hang == null ? null : ofHang(hang);
    return Stream.of(
            Stream.ofNullable(ofHang),
            interruptions.stream().map(this::ofCheckThenAct),
            interruptions.stream().map(Fixes::ofRace),
            Stream.ofNullable(ofLastRead()))
        .flatMap(fixes -> fixes)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private @Nullable String ofHang(Ending.Hang hang) {
    List<Stuck> threads = hang.threads();
    if (HangText.joinsUnderLock(hang, names)) {
      return "release the lock before the join, because the joined thread may need it to end";
    } else if (threads.stream().anyMatch(t -> t.carrier() == Carriers.Use.NEEDS_ONE)) {
      return "pinned virtual threads keep all carriers. Do not block where they are pinned: initialize the class beforehand, or replace the monitor with a ReentrantLock";
    } else if (threads.stream().anyMatch(t -> t.awaited() instanceof Initializers.Claim)) {
      return "move what the class initializer needs into a holder class, or into a method";
    } else if (hang.cause() == Ending.Cause.CYCLE && threads.size() > 1) {
      return threads.stream().map(t -> t.step().point().location).distinct().count() == 1
          ? "the threads take the same locks in opposite roles. Order the locks by a unique key, such as an id, and always take the lower one first"
          : "take these locks in the same order on every path, or release one before you take the next";
    } else if (hang.cause() == Ending.Cause.LEFT_BEHIND) {
      return "other schedules end this thread. Check that its signal to stop cannot be lost";
    }
    return threads.stream()
        .map(thread -> LostWakeUp.of(outcome.trace(), thread, threads))
        .filter(Objects::nonNull)
        .findFirst()
        .map(Fixes::ofLostWakeUp)
        .orElse(null);
  }

  private static String ofLostWakeUp(LostWakeUp lost) {
    String signal = at(lost.cause());
    String wait = at(lost.waiter());
    return switch (lost.kind()) {
      case TOO_EARLY ->
          "the signal%s comes before the wait%s, and is lost. Wait in a loop that checks a condition while it holds the lock, and set that condition under the lock before you signal"
              .formatted(signal, wait);
      case OTHER_WAITER ->
          "the signal%s wakes one thread, and not the one that waits%s. Use notifyAll or signalAll"
              .formatted(signal, wait);
      case NOT_SENT ->
          "the thread that takes the monitor%s does not wake the one that waits%s. Call notifyAll after each change of the awaited condition"
              .formatted(signal, wait);
    };
  }

  /** Looks for a check whose result another thread makes obsolete before the next step. */
  private @Nullable String ofCheckThenAct(Interruption at) {
    for (int i = at.before().size() - 1; i >= 0 && !at.after().isEmpty(); i--) {
      Decision check = at.step(at.before().get(i));
      Decision act = at.step(at.after().get(0));
      Decision change =
          at.conflictsWith(at.before().get(i)).stream()
              .map(at::step)
              .filter(step -> !isCheck(step))
              .findFirst()
              .orElse(null);
      if (change != null && isCheck(check)) {
        String cause =
            "%s changes%s what the check%s has seen, before the step%s. "
                .formatted(names.quoted(change.thread()), at(change), at(check), at(act));
        boolean isOneCall = !check.point().project && !act.point().project && !act.entersCall();
        return cause
            + (isOneCall
                ? "Both are inside a library: upgrade it, or hold one lock around all calls of that object"
                : "Hold one lock from the check to that step and at the change, or replace both with one atomic operation such as compareAndSet or putIfAbsent");
      }
    }
    return null;
  }

  /** A synchronized getter is a check, too. */
  private static boolean isCheck(Decision step) {
    return step.point().reads
        || (step.operation() == Operation.LOCK
            && GETTER.matcher(Point.methodOf(step.point().location)).matches());
  }

  /** Looks for a racy access next to the switch, whose variable another thread uses meanwhile. */
  private static @Nullable String ofRace(Interruption at) {
    return Stream.concat(at.after().stream().limit(1), at.before().stream())
        .filter(own -> at.step(own).point().racy && !at.conflictsWith(own).isEmpty())
        .findFirst()
        .map(own -> ofRace(at.step(own)))
        .orElse(null);
  }

  /** Looks for a racy read that the failure follows directly. */
  private @Nullable String ofLastRead() {
    List<Decision> steps = outcome.trace().steps();
    Decision last = steps.isEmpty() ? null : steps.get(steps.size() - 1);
    return (last != null
            && !(outcome.ending() instanceof Ending.Hang)
            && last.isAtPoint()
            && last.point().reads
            && last.point().racy)
        ? ofRace(last)
        : null;
  }

  private static String ofRace(Decision access) {
    return "the failure depends on the data race%s, and a volatile field would still allow this order. Hold one lock around each whole use of that variable, or wait until the other thread is done with it"
        .formatted(at(access));
  }

  /** Names the line of a step, also if that lies in a library. */
  private static String at(Decision step) {
    String own = step.point().location;
    return FailureText.at(own.length() > 2 ? own : step.location());
  }
}
