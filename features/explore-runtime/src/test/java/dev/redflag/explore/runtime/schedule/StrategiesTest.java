package dev.redflag.explore.runtime.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.explore.runtime.strategy.Postponing;
import dev.redflag.explore.runtime.strategy.Replay;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Holds, stalls and replays, under the scheduler's model. */
class StrategiesTest {
  private static final Point CHECK = Stage.inProject(Operation.READ, "a.Shop.stock");
  private static final Point ACT = Stage.inProject(Operation.WRITE, "a.Shop.stock");
  private static final Point POLL = Stage.inProject(Operation.CALL, "ConditionFactory.until");
  private static final Point SLEEP = Stage.inProject(Operation.CALL, "Thread.sleep");

  private static Stage holding(int arrivalsToSkip) {
    // With this seed, every arrival after the skipped ones is held.
    return new Stage(Postponing.ofPlace(1, new Postponing.Place(ACT, Point.NONE), arrivalsToSkip));
  }

  /** Lets the main thread sleep in a call, and returns the worker, which has the turn. */
  private static ProgramThread sleepIn(Stage stage, Point call, long millis) {
    ProgramThread worker = stage.start("worker");
    stage.main.call = call;
    assertThat(stage.sleep(stage.main, millis)).isSameAs(worker);
    return worker;
  }

  @Test
  void aPollerWakesWhileAHeldThreadStalls() {
    Stage stage = holding(0);
    assertThat(stage.reach(sleepIn(stage, POLL, 100), ACT)).isSameAs(stage.main);
    assertThat(stage.scheduler.outcome().trace().earlyWakeUps())
        .singleElement()
        .matches(
            early ->
                early.polls()
                    && early.nanos() == 100 * Stage.MILLI
                    && early.stalled().point() == ACT);
  }

  @Test
  void aThreadIsHeldAtItsSecondArrival() {
    Stage stage = holding(1);
    ProgramThread worker = sleepIn(stage, POLL, 100);
    assertThat(stage.reach(worker, ACT)).isSameAs(worker);
    assertThat(stage.reach(worker, ACT)).isSameAs(stage.main);
  }

  @Test
  void aThreadIsNotHeldIfAnotherCallerReachesThePoint() {
    Stage stage = holding(0);
    ProgramThread worker = sleepIn(stage, POLL, 100);
    worker.call = Stage.inProject(Operation.CALL, "Shop.restock");
    assertThat(stage.reach(worker, ACT)).isSameAs(worker);
  }

  @Test
  void aStallEndsNeitherASingleSleepNorALongPoll() {
    Stage sleeping = holding(0);
    ProgramThread worker = sleepIn(sleeping, SLEEP, 10);
    assertThat(sleeping.reach(worker, ACT)).isSameAs(worker);
    Stage polling = holding(0);
    worker = sleepIn(polling, POLL, 1_000);
    assertThat(polling.reach(worker, ACT)).isSameAs(worker);
  }

  @Test
  void aStallPassesNoTimeout() {
    Stage stage = holding(0);
    ProgramThread timed = stage.start("timed");
    stage.scheduler.block(timed, new Wait(Wait.Kind.PERMIT, null, 50 * Stage.MILLI));
    ProgramThread worker = sleepIn(stage, POLL, 100);
    assertThat(stage.reach(worker, ACT)).isSameAs(worker);
  }

  @Test
  void aBusyWorkerLetsAPollerRun() {
    Stage stage = new Stage(Guided.withoutPreemptions());
    ProgramThread worker = sleepIn(stage, POLL, 10);
    for (int steps = 0; steps < 200 && stage.millis() == 0; steps++) {
      stage.reach(worker, CHECK);
    }
    assertThat(stage.scheduler.running()).isSameAs(stage.main);
  }

  private static Decision step(String thread, Point point) {
    return new Decision(thread, point.operation, point, Point.NONE, false);
  }

  /** The main thread checks, and the other one acts before it. */
  private static Replay lostUpdate(String other) {
    return new Replay(
        List.of(
            step("main", Stage.inLibrary("cold")),
            step("main", CHECK),
            step(other, Point.NONE),
            step(other, ACT),
            step("main", ACT)),
        false);
  }

  @Test
  void aReplayToleratesOtherStepsInALibrary() {
    Replay replay = lostUpdate("main.1");
    Stage stage = new Stage(replay);
    ProgramThread other = stage.start("other");
    assertThat(stage.reach(stage.main, CHECK)).isSameAs(stage.main);
    assertThat(stage.reach(stage.main, ACT)).isSameAs(other);
    assertThat(stage.reach(other, Stage.inLibrary("warm"))).isSameAs(other);
    assertThat(stage.reach(other, ACT)).isSameAs(other);
    assertThat(stage.park(other)).isSameAs(stage.main);
    assertThat(replay.difference()).isNull();
  }

  @Test
  void aReplayAcceptsAnotherThreadOfAPool() {
    Replay replay = lostUpdate("older.7");
    Stage stage = new Stage(replay);
    ProgramThread other = stage.start("other");
    stage.reach(stage.main, CHECK);
    assertThat(stage.reach(stage.main, ACT)).isSameAs(other);
    assertThat(stage.reach(other, ACT)).isSameAs(other);
    assertThat(stage.park(other)).isSameAs(stage.main);
    assertThat(replay.difference()).isNull();
  }

  @Test
  void aReplayNamesTheFirstDifferenceInProjectCode() {
    Replay replay = lostUpdate("main.1");
    Stage stage = new Stage(replay);
    stage.lock(stage.main, new Object());
    assertThat(replay.difference().expected().point()).isSameAs(CHECK);
    assertThat(replay.difference().actual().operation()).isEqualTo(Operation.LOCK);
  }
}
