package dev.redflag.twins.round;

import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Makes twins cheaper that only repeat their code. They then check just the locations that have a
 * history, which the state that they share has by then. Their new objects need no shadows.
 */
final class LongLoops {
  private static final long LOOP_MILLIS = 3_000;

  private final IntSupplier reachedMethods;
  private final Runnable onFirstLimit;
  private int reached;
  private long since;
  private boolean hasLimited;

  /** Starts at a time in milliseconds, given the number of methods that the twins have entered. */
  LongLoops(IntSupplier reachedMethods, Runnable onFirstLimit, long start) {
    this.reachedMethods = reachedMethods;
    this.onFirstLimit = onFirstLimit;
    this.since = start;
  }

  /** Limits the checks of the twins or restores them, after a look at what they are doing. */
  void update(List<Twin> twins, boolean areComputing, long now) {
    List<ThreadState> own = new ArrayList<>();
    boolean hasOtherThreads = false;
    for (ThreadState state : Threads.all()) {
      Work work = state.history.work;
      if (twins.stream().anyMatch(twin -> twin.thread == state.thread)) {
        own.add(state);
      } else if (work != null && state.thread.isAlive()) {
        hasOtherThreads |= twins.stream().anyMatch(twin -> twin.part.equals(work.test()));
      }
    }
    boolean maySkip = Detectors.installed().has(Capability.LONE_THREAD);
    boolean limits = isLooping(maySkip && areComputing && !hasOtherThreads, now);
    for (ThreadState state : own) {
      if (LoneThread.trySetSkipping(state, limits) && limits && !hasLimited) {
        hasLimited = true;
        onFirstLimit.run();
      }
    }
  }

  /** Returns true if the twins have long computed alone without entering a new method. */
  boolean isLooping(boolean computeAlone, long now) {
    int methods = reachedMethods.getAsInt();
    if (!computeAlone || methods != reached) {
      reached = methods;
      since = now;
    }
    return now - since >= LOOP_MILLIS;
  }
}
