package dev.redflag.stress;

import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/** The owner of a field writes it with a plain store while another thread takes it over. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The race is lost.")
@Outcome(expect = Expect.ACCEPTABLE, desc = "The race is found.")
public class OwnerAndNewOwner {
  private final ThreadState one = HotAccesses.thread(1);
  private final ThreadState other = HotAccesses.thread(2);
  private final long[] words = new long[2];

  public OwnerAndNewOwner() {
    HotAccesses.owned(one, words, true);
    other.acquireClock(one.releaseClock());
    other.inRuntime = true; // The second look then reports nothing, and only notes its race.
  }

  @Actor
  public void first(ZZ_Result result) {
    result.r1 = HotAccesses.owned(one, words, true);
  }

  @Actor
  public void second(ZZ_Result result) {
    result.r2 = HotAccesses.owned(other, words, false);
  }

  @Arbiter
  public void afterwards(ZZ_Result result) {
    HotAccesses.heat();
    other.releaseClock();
    result.r2 |= other.prior.word != 0;
  }
}
