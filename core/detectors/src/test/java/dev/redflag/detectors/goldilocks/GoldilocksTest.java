package dev.redflag.detectors.goldilocks;

import static dev.redflag.testkit.dsl.Script.RACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.testkit.dsl.Script;
import dev.redflag.testkit.dsl.ScriptLocation;
import dev.redflag.testkit.dsl.ScriptThread;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** After each test a reader may read the first of two locations, and not the second. */
class GoldilocksTest {
  private final GoldilocksDetector detector = new GoldilocksDetector(2, 2);
  private final Script script = new Script(detector);
  private final ScriptThread writer = script.thread();
  private final ScriptLocation first = script.location("first");
  private final ScriptLocation second = script.location("second");
  private final SyncObject edge = script.sync("edge");
  private ScriptThread reader = script.thread();

  @AfterEach
  void theSecondAloneRaces() {
    reader.read(first);
    reader.read(second, RACE);
  }

  @Test
  void anAcquireIsEnteredAgainAfterEachRelease() {
    writer.send(edge);
    reader.receive(edge);
    writer.write(first);
    writer.send(edge);
    writer.write(second);
    reader.receive(edge);
  }

  @Test
  void aRetractionTakesBackWhatItsReleaseAloneGave() {
    writer.write(first);
    writer.send(edge);
    writer.write(second);
    writer.send(edge);
    detector.retract(writer.state, edge, EdgeKind.EDGE);
    reader.receive(edge);
  }

  @Test
  void aStartPermitsWhatCameBeforeIt() {
    writer.write(first);
    reader = writer.fork();
    writer.write(second);
  }

  @Test
  void anEndPermitsNobodyWhoDoesNotJoin() {
    writer.write(first);
    writer.send(edge);
    writer.write(second);
    writer.end();
    reader.receive(edge);
  }

  @Test
  void aLocksetKeepsNothingOfThreadsThatHaveEnded() {
    writer.write(first);
    ScriptThread child = writer.fork();
    child.end();
    writer.join(child);
    writer.send(edge);
    writer.write(second);
    reader.receive(edge);
    reader.read(first);
    WeakReference<Object> kept = new WeakReference<>(child.state.detectorState);
    child.state.detectorState = null;

    System.gc();

    assertThat(kept.get()).isNull();
  }

  @Test
  void aReadOutlastsManyThatAreNotOrderedAfterIt() {
    script.thread().read(second);
    for (int i = 0; i < 20; i++) {
      ScriptThread child = writer.fork();
      child.read(second);
      child.end();
      writer.join(child);
    }
    writer.write(second, RACE);
  }

  @Test
  void aLocksetKeepsItsMembersAsItGrowsAndIsMovedOn() {
    writer.write(first);
    writer.send(edge);
    writer.write(second);
    for (int i = 0; i < 1_000; i++) {
      writer.send(script.sync("other"));
    }
    reader.receive(edge);
  }

  @Test
  void aPlainWriteIsRecordedAfterAnAtomicOneOfTheSameEpoch() {
    writer.writeAtomic(second);
    writer.writeAt(second, 77);

    ScriptThread other = script.thread();
    other.read(second, RACE);
    assertThat(Epoch.site(other.state.prior.word)).isEqualTo(77);
  }
}
