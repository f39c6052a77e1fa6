package dev.redflag.stress;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.Z_Result;

/** A thread writes a range of its young array while the read of another element promotes it. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "true", expect = Expect.ACCEPTABLE, desc = "A later read races with the write.")
@Outcome(expect = Expect.FORBIDDEN, desc = "The write is lost.")
public class RangeUpdateAndPromotion {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final int[] array = new int[4];

  @Actor
  public void first() {
    HotAccesses.hot(one, array, 1, true);
    HotAccesses.writeRange(one, array, 2, 4);
    HotSites.onThreadEnd(one);
  }

  @Actor
  public void second() {
    HotAccesses.exact(other, array, 0, false);
  }

  @Arbiter
  public void later(Z_Result result) {
    result.r1 =
        HotAccesses.exact(other, array, 1, false) && HotAccesses.exact(other, array, 3, false);
  }
}
