package dev.redflag.stress;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** A thread updates its young cells while another one moves the words to a table. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The race is lost.")
@Outcome(expect = Expect.ACCEPTABLE, desc = "The race is found.")
public class CellUpdateAndPromotion {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final int[] array = new int[1];

  public CellUpdateAndPromotion() {
    HotAccesses.hot(one, array, 0, true);
    HotSites.onThreadEnd(one);
    other.acquireClock(one.releaseClock());
  }

  @Actor
  public void first(ZZ_Result result) {
    result.r1 = HotAccesses.hot(one, array, 0, true);
  }

  @Actor
  public void second(ZZ_Result result) {
    result.r2 = HotAccesses.exact(other, array, 0, false);
  }
}
