package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.runtime.mode.replay.StaleChoice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Follows a list of turns as far as the program allows, and afterwards switches threads only when
 * it must. Removing turns from the list therefore gives a simpler schedule.
 */
public class Guided implements Strategy {
  /**
   * One thread's consecutive steps.
   *
   * @param untilStep the number of steps that the thread has taken in total at the turn's end
   */
  public record Turn(String thread, int untilStep) {}

  private final List<Turn> turns;
  private final List<String> notified;
  private final Map<String, WakeUp.Kind> early;
  private final Map<String, Integer> extraSteps = new HashMap<>();
  private final Pollers pollers = new Pollers();
  private List<StaleChoice> stale = List.of();
  private boolean patient;
  private int turn;
  private int notification;
  private @Nullable ProgramThread last;
  private double lowest;

  /**
   * Creates the strategy.
   *
   * @param notified the threads that the calls of {@code notify} should wake
   * @param early by {@link #keyOf}, the steps that may end a wait although nothing has woken it
   */
  public Guided(List<Turn> turns, List<String> notified, Map<String, WakeUp.Kind> early) {
    this.turns = turns;
    this.notified = notified;
    this.early = early;
  }

  /** Returns a strategy that switches threads only when it must. */
  public static Guided withoutPreemptions() {
    return new Guided(List.of(), List.of(), Map.of());
  }

  /** Returns the key of the step that a thread takes after a number of others. */
  public static String keyOf(String thread, int stepsBefore) {
    return thread + '#' + stepsBefore;
  }

  @Override
  public @Nullable WakeUp wakeEarly(
      List<ProgramThread> ready, List<ProgramThread> waiting, long now) {
    for (int next = turn; !early.isEmpty() && next < turns.size(); next++) {
      Turn wanted = turns.get(next);
      ProgramThread blocked = find(waiting, wanted.thread());
      if (blocked != null && hasStepsLeft(blocked, wanted)) {
        WakeUp.Kind kind = early.get(keyOf(blocked.id, blocked.steps));
        if (kind != null && canWake(blocked, kind)) {
          turn = next;
          return new WakeUp(run(blocked), kind);
        }
      } else if (hasStepsLeft(find(ready, wanted.thread()), wanted)) {
        return null;
      }
    }
    return (patient || ready.isEmpty() || isFollowing()) ? null : pollers.onBusyStep(waiting, now);
  }

  /** Returns true while recorded steps remain. */
  protected boolean isFollowing() {
    return turn < turns.size();
  }

  /** Returns true if the wait of a thread can end in this way. */
  protected static boolean canWake(ProgramThread thread, WakeUp.Kind kind) {
    return kind == WakeUp.Kind.SPURIOUS
        ? WakeUp.mayBeSpurious(thread)
        : thread.deadline() != Wait.NEVER;
  }

  private boolean hasStepsLeft(@Nullable ProgramThread thread, Turn wanted) {
    return thread != null && thread.steps - extraSteps(thread) < wanted.untilStep();
  }

  @Override
  public ProgramThread choose(List<ProgramThread> candidates) {
    for (; turn < turns.size(); turn++) {
      ProgramThread wanted = find(candidates, turns.get(turn).thread());
      if (wanted != null && hasStepsLeft(wanted, turns.get(turn))) {
        return run(wanted);
      } else if (wanted == null && patient && best(candidates).repetitions.isSpinning()) {
        ProgramThread spinner = best(candidates);
        extraSteps.put(spinner.id, extraSteps(spinner) + 1);
        return run(spinner);
      }
    }
    return run(best(candidates));
  }

  /**
   * Lets a spinning thread take extra steps until the thread of the next turn can run, and wakes no
   * poller on its own.
   */
  public final Guided waitingForTurns() {
    patient = true;
    return this;
  }

  /** Makes these reads stale, as far as they occur and the memory model allows it. */
  public final Guided reading(List<StaleChoice> choices) {
    stale = choices;
    return this;
  }

  @Override
  public final boolean readsStale() {
    return !stale.isEmpty();
  }

  @Override
  public final @Nullable StaleChoice chooseStale(StaleChoice utmost) {
    for (StaleChoice wanted : stale) {
      if (wanted.occurrence() == utmost.occurrence()
          && wanted.site().equals(utmost.site())
          && wanted.thread().equals(roleOf(utmost.thread()))) {
        return utmost.with(Math.min(wanted.age(), utmost.age()), wanted.lasts() && utmost.lasts());
      }
    }
    return null;
  }

  /** Returns the id of the recorded thread whose steps a thread takes. */
  protected String roleOf(String actor) {
    return actor;
  }

  private int extraSteps(ProgramThread thread) {
    return extraSteps.getOrDefault(thread.id, 0);
  }

  private ProgramThread best(List<ProgramThread> candidates) {
    ProgramThread best = candidates.get(0);
    for (ProgramThread other : candidates) {
      best = isBetter(other, best) ? other : best;
    }
    return best;
  }

  private boolean isBetter(ProgramThread one, ProgramThread other) {

    return one.priority > other.priority || (one == last && one.priority == other.priority);
  }

  /** Notes the thread that takes the next step, and returns it. */
  protected final ProgramThread run(ProgramThread thread) {
    last = thread;
    return thread;
  }

  @Override
  public ProgramThread chooseWaiter(List<ProgramThread> waiters) {
    ProgramThread wanted =
        notification < notified.size() ? find(waiters, notified.get(notification++)) : null;
    return wanted == null ? waiters.get(0) : wanted;
  }

  @Override
  public void onArrival(ProgramThread thread) {
    thread.priority = 0;
  }

  @Override
  public void demote(ProgramThread thread) {
    thread.priority = --lowest;
  }

  /** Returns the thread with an id, if it is in the list. */
  protected static @Nullable ProgramThread find(List<ProgramThread> threads, String id) {
    for (ProgramThread thread : threads) {
      if (thread.id.equals(id)) {
        return thread;
      }
    }
    return null;
  }
}
