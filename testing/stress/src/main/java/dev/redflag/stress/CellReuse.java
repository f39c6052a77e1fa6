package dev.redflag.stress;

import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.I_Result;

/** A thread updates its cells, and another promotes them, while the ring reuses their block. */
@NullMarked
@JCStressTest
@State
@Outcome(id = "0", expect = Expect.ACCEPTABLE, desc = "Each element has kept its write.")
@Outcome(expect = Expect.FORBIDDEN, desc = "Races are lost.")
public class CellReuse {
  private final ThreadState owner = HotAccesses.thread(1);
  private final ThreadState filler = HotAccesses.thread(2);
  private final ThreadState reader = HotAccesses.thread(3);

  @Actor
  public void updateAndPromote(I_Result result) {
    int[] array = new int[500];
    HotAccesses.hot(owner, array, 0, true);
    use(owner, 5);
    for (int i = 1; i < array.length; i++) {
      HotAccesses.hot(owner, array, i, true);
    }
    int lost = 0;
    for (int i = 0; i < array.length; i++) {
      lost += HotAccesses.exact(reader, array, i, false) ? 0 : 1;
    }
    result.r1 = lost;
  }

  @Actor
  public void wrapTheRing() {
    use(filler, 100);
  }

  /** Four of these arrays fill a block, and 64 fill the ring. */
  private static void use(ThreadState t, int arrays) {
    for (int i = 0; i < arrays; i++) {
      HotAccesses.hot(t, new int[511], 0, true);
    }
    HotSites.onThreadEnd(t);
  }
}
