package dev.redflag.stress;

import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.testkit.dsl.Script;
import dev.redflag.testkit.dsl.ScriptLocation;
import dev.redflag.testkit.dsl.ScriptThread;
import org.jspecify.annotations.NullMarked;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.ZZ_Result;

/**
 * Of an unordered write and read that update the shadow words at once, at least one finds the race.
 */
@NullMarked
@JCStressTest
@State
@Outcome(id = "false, false", expect = Expect.FORBIDDEN, desc = "The race is lost.")
@Outcome(expect = Expect.ACCEPTABLE, desc = "The race is found.")
public class ConcurrentWriteAndRead {
  private final Script script = new Script(new FastTrackDetector());
  private final ScriptThread one = script.thread();
  private final ScriptThread other = script.thread();
  private final ScriptLocation location = script.location("x");

  public ConcurrentWriteAndRead() {
    location.base();
  }

  @Actor
  public void first(ZZ_Result result) {
    result.r1 = one.writeAt(location, 1);
  }

  @Actor
  public void second(ZZ_Result result) {
    result.r2 = other.readAt(location, 2);
  }
}
