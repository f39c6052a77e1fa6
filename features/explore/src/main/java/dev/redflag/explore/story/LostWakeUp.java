package dev.redflag.explore.story;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.schedule.Ending.Stuck;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Why a thread waits for good on a monitor or a condition.
 *
 * @param cause the step of another thread that should have woken it
 */
record LostWakeUp(Kind kind, Decision waiter, Decision cause) {
  /** What became of the signal. */
  enum Kind {
    /** It came before the wait, and the waiter did not check its condition under the lock. */
    TOO_EARLY,
    /** It woke only one thread, and that was another. */
    OTHER_WAITER,
    /** Another thread took the monitor during the wait, and sent none. */
    NOT_SENT
  }

  private record Signal(int step, boolean all) {}

  /** Returns the lost wake-up of a blocked thread, if the trace shows one. */
  @SuppressWarnings("ReferenceEquality")
  static @Nullable LostWakeUp of(Trace trace, Stuck stuck, List<Stuck> all) {
    Object awaited = stuck.awaited();
    boolean onMonitor = stuck.kind() == Stuck.Kind.WAIT && !(awaited instanceof Thread);
    List<Decision> steps = trace.steps();
    List<Integer> own =
        IntStream.range(0, steps.size())
            .filter(i -> steps.get(i).thread().equals(stuck.step().thread()))
            .boxed()
            .toList();
    if (awaited == null || own.isEmpty() || !(onMonitor || awaited instanceof Condition)) {
      return null;
    }
    int waitStart = own.get(own.size() - 1);
    Signal last = lastSignal(trace, awaited);
    if (last != null && last.step > waitStart) {
      return last.all
          ? null
          : new LostWakeUp(Kind.OTHER_WAITER, stuck.step(), steps.get(last.step));
    } else if (last != null
        && !own.contains(last.step)
        && (!stuck.step().point().inLoop || checksBefore(trace, own, last.step))) {
      return new LostWakeUp(Kind.TOO_EARLY, stuck.step(), steps.get(last.step));
    }
    return IntStream.range(waitStart + 1, steps.size())
        .filter(i -> steps.get(i).operation() == Operation.LOCK && trace.target(i) == awaited)
        .mapToObj(steps::get)
        .filter(
            step ->
                all.stream()
                    .noneMatch(
                        other ->
                            other.awaited() == awaited
                                && other.step().thread().equals(step.thread())))
        .reduce((earlier, later) -> later)
        .map(step -> new LostWakeUp(Kind.NOT_SENT, stuck.step(), step))
        .orElse(null);
  }

  @SuppressWarnings("ReferenceEquality")
  private static @Nullable Signal lastSignal(Trace trace, Object awaited) {
    Signal last = null;
    for (Trace.Notification each : trace.notifications()) {
      if (each.monitor().get() == awaited && each.step() < trace.steps().size()) {
        last = new Signal(each.step(), each.all());
      }
    }
    for (int i = 0; i < trace.steps().size(); i++) {
      Decision step = trace.steps().get(i);
      if (step.isAtPoint()
          && step.point().method.startsWith("signal")
          && trace.target(i) == awaited) {
        last = new Signal(i, step.point().method.equals("signalAll"));
      }
    }
    return last;
  }

  /**
   * Returns true if the waiter's last check precedes a signal, and only taking the lock follows.
   */
  private static boolean checksBefore(Trace trace, List<Integer> own, int signal) {
    for (int i = own.size() - 1; i >= 0; i--) {
      Decision step = trace.steps().get(own.get(i));
      Point point = step.point();
      if (step.operation() != Operation.LOCK && !point.method.matches("lock.*|await.*|wait")) {
        return step.isAtPoint() && point.reads && own.get(i) < signal;
      }
    }
    return false;
  }
}
