package dev.redflag.explore.story;

import dev.redflag.analysis.finding.Failure;
import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.schedule.Roster;
import dev.redflag.explore.runtime.schedule.Trace;
import dev.redflag.explore.runtime.schedule.Trace.EarlyWakeUp;
import dev.redflag.report.text.FailureText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The thread that is late in a schedule, and the last wait that has ended meanwhile.
 *
 * @param stalled the step that the thread has not taken in time
 * @param millis the virtual time that has passed while it could have taken that step
 */
public record Lateness(Decision stalled, long millis, EarlyWakeUp last) {
  /** Returns the longest stall of a schedule, if it has one. */
  public static @Nullable Lateness of(Trace trace) {
    Map<String, Long> nanos = new HashMap<>();
    Lateness longest = null;
    for (EarlyWakeUp early : trace.earlyWakeUps()) {
      Decision stalled = early.stalled();
      if (stalled != null && early.nanos() > 0) {
        long total = nanos.merge(stalled.thread(), early.nanos(), Long::sum);
        long millis = Math.max(1, Wait.roundToMillis(total));
        longest =
            (longest == null || millis >= longest.millis)
                ? new Lateness(stalled, millis, early)
                : longest;
      }
    }
    return longest;
  }

  Failure.Margin margin(ThreadNames names) {
    return new Failure.Margin(millis, names.of(stalled.thread()), stalled.location());
  }

  /** Returns the sentences that state the margin, the wait that has ended too soon, and the fix. */
  List<String> explain(Trace trace, ThreadNames names) {
    Decision woken = trace.steps().get(last.step());
    String wait = (woken.call() == Point.NONE ? woken.point() : woken.call()).subject;
    String where = (wait.isEmpty() ? "" : " in " + wait) + FailureText.at(woken.location());
    String meanwhile =
        last.polls() ? " polls" + where + "." : " stops waiting" + where + " too soon.";
    if (where.isEmpty()) {
      meanwhile = " runs a scheduled task or a timeout too soon.";
    }
    return List.of(
        "This " + FailureText.ofMargin(margin(names)) + ".",
        "Meanwhile, " + names.quoted(woken.thread()) + meanwhile,
        "Fix: "
            + (splitsAnUpdate(trace)
                ? "make that thread's check and its update one atomic step, because another thread can update between them"
                : fix(woken, wait))
            + ".");
  }

  /** Returns true if the thread stalls between a read and a write, and another writes meanwhile. */
  @SuppressWarnings("ReferenceEquality")
  private boolean splitsAnUpdate(Trace trace) {
    List<Decision> steps = trace.steps();
    int check = last.step() - 1;
    while (check >= 0 && !steps.get(check).thread().equals(stalled.thread())) {
      check--;
    }
    Object target = (check >= 0 && steps.get(check).point().reads) ? trace.target(check) : null;
    boolean intervenes = false;
    for (int i = check + 1; target != null && i < steps.size(); i++) {
      boolean writes = trace.target(i) == target && !steps.get(i).point().reads;
      if (steps.get(i).thread().equals(stalled.thread())) {
        return intervenes && writes;
      }
      intervenes |= writes;
    }
    return false;
  }

  private String fix(Decision woken, String wait) {
    if (stalled.thread().equals(Roster.ROOT) && !woken.thread().equals(Roster.ROOT)) {
      return "do not rely on being faster than this delay. Make it a minute or more, or let the"
          + " caller end it, with a latch or a clock of its own";
    } else if (last.polls()) {
      return "poll for the final state of that thread's work, with a timeout of a minute or more";
    }
    if (wait.isEmpty()) {
      return "raise the delay that was scheduled on that thread, as by orTimeout or schedule, to a minute or more";
    }
    return (wait.contains(".sleep") || wait.endsWith(".parkNanos"))
        ? "wait for the event itself, with a latch, a future or a join, instead of sleeping"
        : "raise this timeout to a minute or more. It costs nothing when the event occurs";
  }
}
