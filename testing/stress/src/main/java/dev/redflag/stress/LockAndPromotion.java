package dev.redflag.stress;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.Z_Result;

/** A lock that no hook sees displaces a young array's header while another thread promotes it. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "The race is found.")
@Outcome(expect = Expect.FORBIDDEN, desc = "The race is lost.")
public class LockAndPromotion {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final int[] array = new int[2];

  public LockAndPromotion() {
    HotAccesses.hot(one, array, 0, true);
    HotSites.onThreadEnd(one);
  }

  @Actor
  public void lock() {
    synchronized (array) {
      array[1]++;
    }
  }

  @Actor
  public void promote(Z_Result result) {
    result.r1 = HotAccesses.exact(other, array, 0, false);
  }
}
