package dev.redflag.explore.runtime.strategy;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * POS that holds some operations back until nothing else can run. Holding a point treats all
 * threads alike, so its chance to expose a bug does not fall with their number. If a conflicting
 * operation may release a held thread, this is RaceFuzzer (Sen, PLDI 2008).
 */
public final class Postponing extends PartialOrderSampling {
  /**
   * A place at which threads are held.
   *
   * @param caller the call in project code through which the point is reached
   */
  public record Place(Point point, Point caller) {}

  private final @Nullable Place place;
  private final String threadId;
  private final int step;

  /** The probability that a conflicting operation releases a held thread. */
  private double release;

  private int arrivalsToSkip;
  private int holdsLeft;

  /**
   * Whether the thread is held at each later step too, until a conflicting operation lets it go.
   */
  private boolean trails;

  /** If a crowd is held, the arrivals at the place by thread. */
  private @Nullable Map<String, Integer> arrivals;

  private Postponing(long seed, @Nullable Place place, String threadId, int step) {
    super(seed);
    this.place = place;
    this.threadId = threadId;
    this.step = step;
    this.release = (place != null && dice.nextInt(3) == 0) ? 0.5 : 0;
    this.holdsLeft = dice.nextInt(4) == 0 ? 1 : Integer.MAX_VALUE;
  }

  /** Holds the threads that reach a place, after some arrivals have passed. */
  public static Postponing ofPlace(long seed, Place place, int arrivalsToSkip) {
    Postponing strategy = new Postponing(seed, place, "", 0);
    strategy.arrivalsToSkip = arrivalsToSkip;
    return strategy;
  }

  /** Holds every thread that reaches a place, after that thread has passed it a number of times. */
  public static Postponing ofCrowd(long seed, Place place, int arrivalsToSkip) {
    Postponing strategy = ofPlace(seed, place, arrivalsToSkip);
    strategy.release = 0;
    strategy.holdsLeft = Integer.MAX_VALUE;
    strategy.arrivals = new HashMap<>();
    return strategy;
  }

  /** Holds one thread after it has taken a number of steps. */
  public static Postponing ofThread(long seed, String threadId, int step) {
    return new Postponing(seed, null, threadId, step);
  }

  /**
   * Holds one thread at each step from a given one. It may take a step right after an operation on
   * the same variable, so it sees states that last for one step of a long-running thread.
   */
  public static Postponing trailing(long seed, String threadId, int step) {
    Postponing strategy = ofThread(seed, threadId, step);
    strategy.trails = true;
    return strategy;
  }

  @Override
  public void onArrival(ProgramThread thread) {
    super.onArrival(thread);
    if (trails) {
      boolean isTrailer = thread.id.equals(threadId);
      if (isTrailer
          && thread.steps >= step
          && thread.target != null
          && thread.operation != Operation.RESUME) {
        thread.priority -= 1;
      } else if (isTrailer) {
        thread.priority = 1; // It must arrive before the others have finished.
      }
      return;
    }
    boolean atPlace =
        place != null
            && thread.point == place.point
            && thread.call == place.caller
            && thread.operation != Operation.END;
    if (atPlace && arrivals != null) {
      int earlier = arrivals.getOrDefault(thread.id, 0);
      arrivals.put(thread.id, earlier + 1);
      thread.priority -= earlier == arrivalsToSkip ? 1 : 0;
    } else if (atPlace && arrivalsToSkip > 0) {
      arrivalsToSkip--;
    } else if (holdsLeft > 0 && (atPlace || (thread.steps == step && thread.id.equals(threadId)))) {
      holdsLeft--;
      thread.priority -= 1; // below the normal priorities, and above those of demoted threads
    }
  }

  @Override
  protected boolean holds(ProgramThread thread) {
    return thread.priority < 0 && thread.priority >= -1;
  }

  @Override
  protected void onConflict(ProgramThread thread, ProgramThread running) {
    if (trails && holds(thread)) {
      // The fields of one object have one target.
      boolean isSameVariable =
          thread.operation == Operation.CALL || thread.point.subject.equals(running.point.subject);
      thread.priority = (isSameVariable && dice.nextInt(2) == 0) ? 1 : thread.priority;
    } else if (!holds(thread) || dice.nextFraction() < release) {
      super.onConflict(thread, running);
    }
  }
}
