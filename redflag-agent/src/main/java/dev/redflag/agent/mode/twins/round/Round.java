package dev.redflag.agent.mode.twins.round;

import dev.redflag.agent.mode.twins.roots.Drop;
import dev.redflag.agent.mode.twins.roots.HeldRaces;
import dev.redflag.runtime.hook.OwnThreads;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import java.net.BindException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of a test as twins. */
public final class Round {
  /*
   * Only the test methods overlap. The callbacks of test frameworks are often not thread-safe, and
   * a set-up configures what an application would configure before it shares it. Each arrow is a
   * happens-before edge:
   *
   *   set-up 1 -> set-up 2 -> both test methods -> tear-down 2 -> tear-down 1
   *
   * The tear-downs are in reverse order, so that a saved setting is restored last.
   *
   * A set-up that initializes a static field lazily would hide that race. So the second set-up
   * starts early if the first is about to write such a field. Only static fields count then.
   */

  private final Rounds rounds;
  private final TestCase test;
  private final Twin first;
  private final Twin second;
  private final Instances instances;
  private final HeldRaces races;
  private final Meetings meetings;
  private final Supervision supervision;
  private final Object judgement = new Object();
  private final CompletableFuture<Boolean> secondMayStart = new CompletableFuture<>();

  /** Whether both twins have reached the test method in step. Set once, under this monitor. */
  private volatile boolean overlapped;

  private volatile boolean outOfStep;
  private volatile boolean sharesFixture;
  private volatile boolean judging;
  private volatile @Nullable Throwable blocked;

  Round(
      Rounds rounds,
      TestCase test,
      Preparation preparation,
      boolean strict,
      Twin.Script one,
      Twin.Script other) {
    this.rounds = rounds;
    this.test = test;
    instances = preparation.instances;
    first = new Twin(0, test, twin -> run(twin, one));
    second = new Twin(1, test, twin -> run(twin, other));
    races = preparation.races;
    meetings = new Meetings(first, second, rounds);
    supervision = new Supervision(first, second, strict, () -> judging);
  }

  void start() {
    TwinSites.openAll();
    first.thread.start();
    second.thread.start();
  }

  private void run(Twin twin, Twin.Script script) {
    try {
      Threads.current().history.workFor(new Work(twin.part, Work.Source.TEST, null));
      if (twin.index == 1) {
        twin.await(secondMayStart);
      }
      script.run();
    } catch (Throwable failure) {
      twin.failure = failure;
      if (twin.index == 1 && twin.stage == Twin.Stage.SET_UP && isPortInUse(failure)) {
        runWithFirstFixture();
      }
    } finally {
      twin.stage = Twin.Stage.ENDED;
      secondMayStart.complete(true);
      twin.openGates();
    }
  }

  private static boolean isPortInUse(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .anyMatch(BindException.class::isInstance);
  }

  /**
   * A server with a fixed port can exist only once, so the second twin uses the first one's test
   * instance.
   */
  private void runWithFirstFixture() {
    Twin.Script body = first.body;
    if (body != null) {
      sharesFixture = true;
      startBody(second, body);
      try {
        body.run();
        second.failure = null;
      } catch (Throwable failure) {
        second.failure = failure;
      }
    }
  }

  /**
   * Returns true if the current thread, which one twin has started, works for the other one too.
   * That is typical of a server that the first request starts.
   */
  boolean servesBoth() {
    ThreadState t = Threads.current();
    return sharesFixture
        || (overlapped
            && t.knows(first.bodyStart)
            && t.knows(second.bodyStart)
            && !OwnThreads.isOwn(t));
  }

  /** Holds a twin whose set-up has ended until the other is ready too. */
  void startBody(Twin twin, Twin.Script body) {
    twin.body = body;
    if (twin.stage != Twin.Stage.SET_UP) {
      return; // A rule repeats the test method.
    }
    twin.worker = Thread.currentThread();
    Twin other = otherThan(twin);
    synchronized (this) {
      twin.stage = Twin.Stage.BODY;
      if (other.stage == Twin.Stage.BODY && !outOfStep) {
        TwinSites.openAll();
        overlapped = true;
      }
    }
    secondMayStart.complete(true);
    twin.setUpDone.complete(true);
    twin.await(other.setUpDone);
    twin.bodyStart = Threads.current().useEpoch();
    synchronized (this) {
      outOfStep |= !overlapped;
    }
  }

  /** Holds a twin whose test method has ended until it may run its tear-down. */
  void endBody(Twin twin) {
    if (twin.stage != Twin.Stage.BODY) {
      return;
    }
    twin.stage = Twin.Stage.TEAR_DOWN;
    twin.worker = twin.thread;
    twin.bodyDone.complete(true);
    twin.leftBody.countDown();
    twin.await(otherThan(twin).bodyDone);
    if (twin.index == 0 && second.stage != Twin.Stage.BODY) {
      twin.await(second.ended);
    }
    judge();
  }

  private void judge() {
    synchronized (judgement) { // Each caller needs the findings before it goes on.
      judging = true;
      Hidden.run(() -> races.judge(test));
      judging = false;
    }
  }

  /**
   * Waits until both twins have ended or are given up, and returns the failure of the test, if any.
   */
  public @Nullable Throwable finish() {
    try {
      Throwable failure = worse(await(Twin.Stage.ENDED), worse(first.failure, second.failure));
      Hidden.run(() -> count(failure));
      return failure;
    } finally {
      first.part.finish();
      second.part.finish();
      rounds.end();
    }
  }

  /**
   * Waits until both twins have left the test method, and reports their races. Returns why they
   * have blocked, if they have.
   */
  public @Nullable Throwable awaitBodies() {
    return await(Twin.Stage.TEAR_DOWN);
  }

  private @Nullable Throwable await(Twin.Stage stage) {
    if (blocked == null) {
      blocked = supervision.await(stage, rounds.hasTimeLimits);
      for (Twin twin : List.of(first, second)) {
        if (blocked != null && twin.stage != Twin.Stage.ENDED) {
          rounds.abandon(twin.part);
        }
      }
    }
    judge();
    return blocked;
  }

  private void count(@Nullable Throwable failure) {
    if (overlapped) {
      rounds.log.addTwinned();
    } else {
      rounds.log.addNotTwinned(
          test.name(),
          (outOfStep || failure != null)
              ? "a twin threw or blocked in its set-up"
              : "no twin reached the test method");
    }
  }

  /** Lets the current thread wait for another one before a write or a call. */
  void meet(int site) {
    if (isOverlapping()) {
      Hidden.run(() -> meetings.arrive(site));
    } else {
      TwinSites.close(site);
    }
  }

  /**
   * Lets the current thread wait for another one before it writes a static field that it has read.
   */
  void meetAtUpdate(int site) {
    boolean inSetUp =
        first.stage == Twin.Stage.SET_UP && Thread.currentThread() instanceof Twin.Runner;
    if (inSetUp && Hidden.get(() -> meetings.isFirstAttempt(site), false)) {
      if (Thread.currentThread().equals(first.thread)) {
        secondMayStart.complete(true);
      }
      Hidden.run(() -> meetings.arrive(site));
    } else {
      meet(site);
    }
  }

  /** Returns true while both twins are in the test method, or on their way into it. */
  private boolean isOverlapping() {
    return overlapped && first.stage == Twin.Stage.BODY && second.stage == Twin.Stage.BODY;
  }

  /** Takes a race between the twins. The hooks are off. */
  void hold(RaceScreen.Candidate race) {
    if (overlapped || (race.kind() == RaceRecord.LocationKind.STATIC && !outOfStep)) {
      races.add(race);
    } else {
      rounds.log.addDropped(race.variable(), Drop.OUTSIDE_TEST);
    }
  }

  /** Returns the twin that a thread works for, if any. */
  @Nullable Twin twinOf(@Nullable Work work) {
    TestCase part = work == null ? null : work.test();
    if (first.part.equals(part)) {
      return first;
    }
    return second.part.equals(part) ? second : null;
  }

  /** Returns true if a thread certainly works for another test, which runs beside this one. */
  boolean isOfOtherTest(@Nullable Work work) {
    return work != null && work.test().isRunningTest() && !work.test().whole().equals(test);
  }

  Instances instances() {
    return instances;
  }

  private Twin otherThan(Twin twin) {
    return twin.index == 0 ? second : first;
  }

  /** Returns the first failure, unless it only skips the test and the second does not. */
  public static @Nullable Throwable worse(@Nullable Throwable one, @Nullable Throwable other) {
    return (one == null
            || (other != null
                && one.getClass()
                    .getSimpleName()
                    .matches("(TestAborted|AssumptionViolated|Skip)Exception")))
        ? other
        : one;
  }
}
