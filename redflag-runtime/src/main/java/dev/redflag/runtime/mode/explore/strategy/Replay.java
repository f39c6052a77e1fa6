package dev.redflag.runtime.mode.explore.strategy;

import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import dev.redflag.runtime.mode.explore.model.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Repeats recorded steps exactly. After the last one, or after the first that the program does not
 * take, it switches threads only when it must.
 */
public final class Replay extends Guided {
  private final List<Step> steps;
  private int next;
  private boolean diverged;
  private @Nullable Step actual;

  public Replay(List<Step> steps) {
    super(List.of(), List.of(), false);
    this.steps = steps;
  }

  /** Returns the number of steps that were repeated. */
  public int repeated() {
    return next;
  }

  /** Returns what the thread of the first differing step did instead, if it could run. */
  public @Nullable Step actual() {
    return actual;
  }

  @Override
  public ProgramThread choose(List<ProgramThread> candidates) {
    if (isFollowing()) {
      ProgramThread wanted = find(candidates, steps.get(next).thread());
      Step pending = wanted == null ? null : Step.pendingIn(wanted);
      if (wanted != null && pending != null && pending.matches(steps.get(next))) {
        next++;
        return run(wanted);
      }
      diverged = true;
      actual = pending;
    }
    return super.choose(candidates);
  }

  @Override
  public ProgramThread chooseWaiter(List<ProgramThread> waiters) {
    if (isFollowing()) {
      ProgramThread wanted = find(waiters, steps.get(next).thread());
      if (wanted != null && steps.get(next).operation() == Operation.NOTIFIED) {
        next++;
        return wanted;
      }
      diverged = true;
    }
    return super.chooseWaiter(waiters);
  }

  @Override
  public boolean wantsTimers() {
    return isFollowing();
  }

  private boolean isFollowing() {
    return !diverged && next < steps.size();
  }
}
