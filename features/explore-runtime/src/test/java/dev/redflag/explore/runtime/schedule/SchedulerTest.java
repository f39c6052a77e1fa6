package dev.redflag.explore.runtime.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.explore.runtime.model.Decision;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.explore.runtime.model.ProgramThread;
import dev.redflag.explore.runtime.model.Wait;
import dev.redflag.explore.runtime.strategy.Guided;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.race.Races;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The scheduler's model of blocking, time and hangs. */
class SchedulerTest {
  private static final Point READ = Stage.inProject(Operation.READ, "a.Shop.open");

  private final Stage stage = new Stage(Guided.withoutPreemptions());
  private final ProgramThread main = stage.main;

  @AfterEach
  void resumeReports() {
    Races.pause(false);
  }

  @Test
  void threadsAreNamedByTheirParentAndTheirOrder() {
    assertThat(List.of(stage.start("a").id, stage.start("b").id))
        .containsExactly("main.1", "main.2");
  }

  @Test
  void aThreadCannotEnterAMonitorThatAnotherHolds() {
    Object monitor = new Object();
    ProgramThread other = stage.start("other");
    other.held.push(monitor, false);
    assertThat(stage.lock(main, monitor)).isSameAs(other);
    other.held.pop();
    assertThat(stage.park(other)).isSameAs(main);
  }

  @Test
  void timeStandsStillUntilNoThreadCanRun() {
    ProgramThread other = stage.start("other");
    assertThat(stage.sleep(main, 500)).isSameAs(other);
    assertThat(stage.millis()).isZero();
    assertThat(stage.sleep(other, 200)).isSameAs(other);
    assertThat(stage.millis()).isEqualTo(200);
    assertThat(stage.park(other)).isSameAs(main);
    assertThat(stage.millis()).isEqualTo(500);
  }

  @Test
  void aCycleOfMonitorsEndsTheScheduleAlthoughATimerIsPending() {
    Object a = new Object();
    Object b = new Object();
    ProgramThread other = stage.start("other");
    ProgramThread timer = stage.start("timer");
    main.held.push(a, false);
    other.held.push(b, false);
    stage.scheduler.block(timer, new Wait(Wait.Kind.TIME, null, 30_000 * Stage.MILLI));
    assertThat(stage.lock(main, b)).isSameAs(other);
    assertThat(stage.lock(other, a)).isNull();
    assertThat(stage.hang().cause()).isEqualTo(Ending.Cause.CYCLE);
    assertThat(stage.hang().threads())
        .extracting(t -> t.step().thread())
        .containsExactly("main", "main.1");
    assertThat(stage.millis()).isZero();
  }

  @Test
  void aScheduleHangsIfNothingCanWakeItsThreads() {
    assertThat(stage.park(main)).isNull();
    assertThat(stage.hang().cause()).isEqualTo(Ending.Cause.BLOCKED);
  }

  @Test
  void aStalledThreadPreventsAHang() {
    ProgramThread reader = stage.start("reader");
    assertThat(stage.park(main)).isSameAs(reader);
    stage.scheduler.stall(reader, "blocking I/O", System.nanoTime());
    assertThat(stage.next()).isNull();
    assertThat(stage.scheduler.isOver()).isFalse();
    assertThat(stage.scheduler.outcome().outsideCause()).isEqualTo("blocking I/O");
  }

  @Test
  void aThreadContinuesWhenItsResourceIsAvailable() {
    boolean[] available = {false};
    Wait.Resource pipe =
        new Wait.Resource() {
          @Override
          public boolean isAvailable() {
            return available[0];
          }

          @Override
          public ProgramThread owner() {
            return null;
          }

          @Override
          public String description() {
            return "a pipe";
          }
        };
    ProgramThread writer = stage.start("writer");
    assertThat(stage.block(main, new Wait(Wait.Kind.RESOURCE, pipe, Wait.NEVER))).isSameAs(writer);
    available[0] = true;
    assertThat(stage.park(writer)).isSameAs(main);
  }

  @Test
  void aSpinThatCountsNothingIsEndless() {
    int steps = 0;
    while (steps < 2 * Progress.MIN_STEPS && stage.repeat(main, READ) != null) {
      steps++;
    }
    assertThat(stage.hang().cause()).isEqualTo(Ending.Cause.SPIN);
    assertThat(stage.scheduler.outcome().trace().steps()).hasSizeLessThan(20);
  }

  @Test
  void aLoopThatCountsIsEndlessOnlyBeyondItsBound() {
    Stage bounded = new Stage(Guided.withoutPreemptions(), 3 * Progress.MIN_STEPS, Set.of());
    int steps = 0;
    for (; steps < 4 * Progress.MIN_STEPS && bounded.repeat(bounded.main, READ) != null; steps++) {
      Progress.count();
    }
    assertThat(steps).isGreaterThanOrEqualTo(3 * Progress.MIN_STEPS);
    assertThat(bounded.hang().cause()).isEqualTo(Ending.Cause.OVERRUN);
  }

  @Test
  void aSpinLetsTimePassUntilATimerEndsIt() {
    ProgramThread timer = stage.start("timer");
    stage.scheduler.block(timer, new Wait(Wait.Kind.PERMIT, null, 3_600_000 * Stage.MILLI));
    ProgramThread next = main;
    for (int steps = 0; steps < 1_000_000 && next == main; steps++) {
      next = stage.repeat(main, READ);
    }
    assertThat(next).isSameAs(timer);
    assertThat(stage.scheduler.outcome().hasty()).as("the spin only waits").isFalse();
  }

  @Test
  void stepsThatNoLoopOfTheProgramRepeatsAreNotEndless() {
    for (int steps = 0; steps < 2 * Progress.MIN_STEPS; steps++) {
      assertThat(stage.reach(main, READ)).isSameAs(main);
    }
    assertThat(stage.scheduler.outcome().hasty()).as("time has outrun work").isTrue();
  }

  @Test
  void aThreadLeftBlockedFailsOnlyIfOtherSchedulesEndIt() {
    assertThat(leaveBlocked(stage)).isInstanceOf(Ending.Passed.class);
    Stage strict =
        new Stage(Guided.withoutPreemptions(), Long.MAX_VALUE, Set.of("main.1:service-"));
    assertThat(((Ending.Hang) leaveBlocked(strict)).cause()).isEqualTo(Ending.Cause.LEFT_BEHIND);
  }

  private static Ending leaveBlocked(Stage stage) {
    ProgramThread service = stage.start("service-17");
    stage.scheduler.onReturned(stage.main);
    assertThat(stage.next()).isSameAs(service);
    service.call = Stage.inProject(Operation.CALL, "BlockingQueue.take");
    assertThat(stage.park(service)).isNull();
    return stage.scheduler.outcome().ending();
  }

  @Test
  void aLoopThatOutlivesItsTestIsLeftAfterFewSteps() {
    ProgramThread poller = stage.start("poller");
    stage.scheduler.onReturned(main);
    assertThat(stage.next()).isSameAs(poller);
    Point loop = Stage.inProject(Operation.LOOP, "");
    int steps = 0;
    while (stage.repeat(poller, loop) != null) {
      steps++;
    }
    assertThat(steps).isLessThan(100);
    assertThat(stage.scheduler.outcome().ending().isFailure()).isFalse();
    assertThat(stage.scheduler.outcome().leftBusyThreads()).isTrue();
  }

  @Test
  void theNextScheduleControlsTheThreadsThatATestHasLeft() {
    leaveBlocked(stage);
    Stage next = new Stage(Guided.withoutPreemptions());
    next.scheduler.inherit(stage.scheduler);
    ProgramThread older = next.scheduler.living().get(1);
    assertThat(older.id).startsWith(Roster.OLDER);
    next.scheduler.wake(older);
    assertThat(next.park(next.main)).isSameAs(older);
  }

  @Test
  void theTraceEndsWhereTheExceptionWasCreated() {
    AssertionError error = new AssertionError();
    stage.reach(main, READ);
    stage.scheduler.referee().onCreated(error);
    stage.reach(main, Stage.inProject(Operation.CALL, "ExecutorService.shutdown"));
    stage.scheduler.referee().fail(main, error);
    assertThat(stage.scheduler.outcome().trace().steps())
        .extracting(Decision::point)
        .containsExactly(READ);
  }
}
