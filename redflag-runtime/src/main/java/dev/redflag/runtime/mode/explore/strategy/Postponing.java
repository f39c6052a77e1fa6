package dev.redflag.runtime.mode.explore.strategy;

import dev.redflag.runtime.mode.explore.model.Operation;
import dev.redflag.runtime.mode.explore.model.Point;
import dev.redflag.runtime.mode.explore.model.ProgramThread;
import org.jspecify.annotations.Nullable;

/**
 * POS that holds some operations back until nothing else can run. Holding a point treats all
 * threads alike, so its chance to expose a bug does not fall with their number. If a conflicting
 * operation may release a held thread, this is RaceFuzzer (Sen, PLDI 2008).
 */
public final class Postponing extends PartialOrderSampling {
  private final @Nullable Point point;
  private final String threadId;
  private final int step;

  /** The probability that a conflicting operation releases a held thread. */
  private final double release;

  private int holdsLeft;

  private Postponing(long seed, @Nullable Point point, String threadId, int step) {
    super(seed);
    this.point = point;
    this.threadId = threadId;
    this.step = step;
    this.release = (point != null && dice.nextInt(3) == 0) ? 0.5 : 0;
    this.holdsLeft = dice.nextInt(4) == 0 ? 1 : Integer.MAX_VALUE;
  }

  /** Holds the threads that reach a point. */
  public static Postponing ofPoint(long seed, Point point) {
    return new Postponing(seed, point, "", 0);
  }

  /** Holds one thread after it has taken a number of steps. */
  public static Postponing ofThread(long seed, String threadId, int step) {
    return new Postponing(seed, null, threadId, step);
  }

  @Override
  public void onArrival(ProgramThread thread) {
    super.onArrival(thread);
    boolean atPoint = thread.point == point && thread.operation != Operation.END;
    if (holdsLeft > 0 && (atPoint || (thread.steps == step && thread.id.equals(threadId)))) {
      holdsLeft--;
      thread.priority -= 1; // below the normal priorities, and above those of demoted threads
    }
  }

  @Override
  protected void onConflict(ProgramThread thread) {
    boolean held = thread.priority < 0 && thread.priority >= -1;
    if (!held || dice.nextFraction() < release) {
      super.onConflict(thread);
    }
  }
}
