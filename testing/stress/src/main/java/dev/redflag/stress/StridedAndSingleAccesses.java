package dev.redflag.stress;

import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.testkit.dsl.Script;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Arbiter;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * A strided read stores its read words without a compare-and-set. It still races with a concurrent
 * write, and loses no concurrent read.
 */
@NullMarked
@JCStressTest
@State
@Outcome(id = "true, true", expect = Expect.ACCEPTABLE, desc = "Both races are found.")
@Outcome(expect = Expect.FORBIDDEN, desc = "A race is lost.")
public class StridedAndSingleAccesses {
  private static final int LENGTH = 32;
  private static final int WRITTEN = 2;
  private static final int READ = 4;

  private final FastTrackDetector detector = new FastTrackDetector();
  private final Script script = new Script(detector);
  private final ThreadState strider = script.thread().state;
  private final ThreadState other = script.thread().state;
  private final TableShadow shadow = TableShadow.detached(LENGTH, TableShadow.Holds.ELEMENTS);
  private final Object words = shadow.base(0);
  private boolean striderRaced;
  private boolean otherRaced;

  @Actor
  public void stride() {
    int next = detector.recordStrided(strider, shadow, 0, LENGTH, 2, 1, false);
    for (int i = next; i <= READ; i += 2) {
      striderRaced |= detector.read(strider, words, TableShadow.slot(i), shadow, 1);
    }
  }

  @Actor
  public void accessSingly() {
    detector.read(other, words, TableShadow.slot(READ), shadow, 2);
    otherRaced = detector.write(other, words, TableShadow.slot(WRITTEN), shadow, 3);
  }

  @Arbiter
  public void writeAfterBoth(ZZ_Result result) {
    result.r1 = striderRaced || otherRaced;
    result.r2 = detector.write(strider, words, TableShadow.slot(READ), shadow, 4);
  }
}
