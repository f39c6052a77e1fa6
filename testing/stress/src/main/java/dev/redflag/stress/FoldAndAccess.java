package dev.redflag.stress;

import dev.redflag.runtime.shadow.PackedWords;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** A thread folds its chunk while another one writes an element. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The race is lost.")
@Outcome(expect = Expect.ACCEPTABLE, desc = "The race is found.")
public class FoldAndAccess {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final int[] array = new int[2];

  public FoldAndAccess() {
    HotAccesses.exact(one, array, 1, true);
  }

  @Actor
  public void first() {
    one.arrays.shadowOf(array).tryFold(0, one.number, new PackedWords());
  }

  @Actor
  public void second() {
    HotAccesses.exact(other, array, 0, true);
  }

  /** Both writes must still be recorded. */
  @Arbiter
  public void afterwards(ZZ_Result result) {
    result.r1 =
        HotAccesses.exact(one, array, 0, false) && HotAccesses.exact(other, array, 1, false);
  }
}
