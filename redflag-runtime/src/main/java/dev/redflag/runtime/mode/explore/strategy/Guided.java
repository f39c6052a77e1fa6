package dev.redflag.runtime.mode.explore.strategy;

import dev.redflag.runtime.mode.explore.model.ProgramThread;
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
  private final boolean timers;
  private final Map<String, Integer> extraSteps = new HashMap<>();
  private boolean patient;
  private int turn;
  private int notification;
  private @Nullable ProgramThread last;
  private double lowest;

  /**
   * Creates the strategy.
   *
   * @param notified the threads that the calls of {@code notify} should wake
   * @param timers whether a turn may end a sleep or a timed wait early
   */
  public Guided(List<Turn> turns, List<String> notified, boolean timers) {
    this.turns = turns;
    this.notified = notified;
    this.timers = timers;
  }

  @Override
  public ProgramThread choose(List<ProgramThread> candidates) {
    for (; turn < turns.size(); turn++) {
      ProgramThread wanted = find(candidates, turns.get(turn).thread());
      if (wanted != null && wanted.steps - extraSteps(wanted) < turns.get(turn).untilStep()) {
        return run(wanted);
      } else if (wanted == null && patient && best(candidates).repetitions.isSpinning()) {
        ProgramThread spinner = best(candidates);
        extraSteps.put(spinner.id, extraSteps(spinner) + 1);
        return run(spinner);
      }
    }
    return run(best(candidates));
  }

  /** Lets a spinning thread take extra steps until the thread of the next turn can run. */
  public final Guided waitingForTurns() {
    patient = true;
    return this;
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
    if (one.status.isBlocked() != other.status.isBlocked()) {
      return other.status.isBlocked();
    }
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

  @Override
  public boolean wantsTimers() {
    return timers && turn < turns.size();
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
