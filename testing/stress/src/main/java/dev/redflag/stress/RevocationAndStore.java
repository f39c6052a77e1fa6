package dev.redflag.stress;

import dev.redflag.runtime.shadow.Permit;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * A thread writes under its permit while another one revokes it. The next access, at the latest,
 * must find the race.
 */
@NullMarked
@JCStressTest
@State
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The race is lost.")
@Outcome(expect = Expect.ACCEPTABLE, desc = "The race is found.")
public class RevocationAndStore {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final int[] array = new int[2];
  private final Permit permit;

  public RevocationAndStore() {
    HotAccesses.exact(one, array, 1, true);
    permit = HotAccesses.permit(one, array, true);
  }

  @Actor
  public void first(ZZ_Result result) {
    result.r1 = HotAccesses.permitted(one, permit, array, 0, true);
  }

  @Actor
  public void second(ZZ_Result result) {
    result.r2 = HotAccesses.exact(other, array, 0, false);
  }

  @Arbiter
  public void afterwards(ZZ_Result result) {
    one.releaseClock();
    result.r1 |= HotAccesses.permitted(one, permit, array, 0, true);
  }
}
