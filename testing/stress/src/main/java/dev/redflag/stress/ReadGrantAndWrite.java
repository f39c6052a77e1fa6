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

/** A thread asks for a permit to read a read-shared array while another one writes it. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The race is lost.")
@Outcome(expect = Expect.ACCEPTABLE, desc = "The race is found.")
public class ReadGrantAndWrite {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final int[] array = new int[2];
  private Permit permit = Permit.NONE;

  public ReadGrantAndWrite() {
    HotAccesses.exact(one, array, 1, false);
    HotAccesses.exact(other, array, 1, false);
  }

  @Actor
  public void first() {
    permit = HotAccesses.permit(one, array, false);
  }

  @Actor
  public void second(ZZ_Result result) {
    result.r1 = HotAccesses.exact(other, array, 0, true);
  }

  @Arbiter
  public void afterwards(ZZ_Result result) {
    result.r2 = HotAccesses.permitted(one, permit, array, 0, false);
  }
}
