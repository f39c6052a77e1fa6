package dev.redflag.twins.round;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.roots.Parties;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which twins took part in a race. A thread other than theirs acts for a twin if that twin
 * has started it, or if it has synchronized with that twin's present step. The hooks are off.
 *
 * @param leaky the earlier tests whose twins may have left threads that an ordinary run would stop
 */
record Influence(@Nullable Round round, Set<TestCase> leaky) {

  /**
   * Returns the parties of the current thread's race, or null if it has nothing to do with twins.
   */
  @Nullable Parties partiesOf(long earlierEpoch, @Nullable Work earlier) {
    ThreadState t = Threads.current();
    Work current = t.history.work;
    if (current != null && earlier != null && current.test().isTwin() && earlier.test().isTwin()) {
      if (current.test().equals(earlier.test())) {
        if (current.test().isRunningTest()) {
          return (round != null && round.servesBoth()) ? Parties.BOTH_TWINS : null;
        }
      } else if (current.test().whole().equals(earlier.test().whole())) {
        return current.isCertain() == earlier.isCertain()
            ? Parties.BOTH_TWINS
            : Parties.TWIN_AND_THIRD;
      } else if (leaky.contains(current.test().whole()) || leaky.contains(earlier.test().whole())) {
        return Parties.BOTH_TWINS;
      }
    }
    if (round == null || round.isOfOtherTest(current) || round.isOfOtherTest(earlier)) {
      return null;
    }
    boolean isByTwin = isOfTwin(round, earlier);
    if ((twinsBehind(round, current, t)
            | twinsBehind(round, earlier, isByTwin ? null : threadOf(earlierEpoch)))
        != ReachedCode.BOTH) {
      return Parties.ONE_TWIN;
    }
    return (isByTwin || isOfTwin(round, current)) ? Parties.TWIN_AND_THIRD : Parties.BOTH_TWINS;
  }

  private static boolean isOfTwin(Round round, @Nullable Work work) {
    return work != null && work.isCertain() && round.twinOf(work) != null;
  }

  /** Returns one bit for each twin that the current thread may act for. */
  static int twinsOfCurrentThread(Round round) {
    ThreadState t = Threads.current();
    return twinsBehind(round, t.history.work, t);
  }

  /** Returns one bit for each twin that a thread may act for. */
  private static int twinsBehind(Round round, @Nullable Work work, @Nullable ThreadState thread) {
    Twin owner = round.twinOf(work);
    int twins = owner == null ? 0 : 1 << owner.index;
    if (!isOfTwin(round, work)) {
      for (Twin twin : round.twins()) {
        long step = twin.stepStart;
        twins |= (step != 0 && (thread == null || thread.knows(step))) ? 1 << twin.index : 0;
      }
    }
    return twins;
  }

  private static @Nullable ThreadState threadOf(long epoch) {
    for (ThreadState thread : Threads.all()) {
      if (thread.number == Epoch.thread(epoch)) {
        return thread;
      }
    }
    return null;
  }
}
