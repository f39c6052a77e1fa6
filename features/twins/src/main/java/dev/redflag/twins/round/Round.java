package dev.redflag.twins.round;

import dev.redflag.runtime.hook.OwnThreads;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.roots.HeldRaces;
import dev.redflag.twins.roots.Parties;
import dev.redflag.twins.roots.Ruling;
import dev.redflag.twins.shared.Hidden;
import dev.redflag.twins.shared.SpringBindings;
import dev.redflag.twins.shared.ThreadMocks;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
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
   *
   * If the second set-up fails or blocks, the fixture can exist only once. A stand-in then runs the
   * second test method on the first fixture. The replaced twin only runs its tear-down, afterwards.
   */

  private final Rounds rounds;
  private final TestCase test;
  private final boolean strict;
  private final Twin first;

  private final Instances instances;
  private final HeldRaces races;

  private final Supervision supervision;
  private final ReachedCode reached = new ReachedCode();
  private final Object judgement = new Object();
  private final CompletableFuture<Boolean> secondMayStart = new CompletableFuture<>();
  private final CompletableFuture<Boolean> replacedMayEnd = new CompletableFuture<>();

  private volatile Twin second;
  private volatile Meetings meetings;

  /** The twin whose set-up has failed or blocked. Set once, under this monitor. */
  private volatile @Nullable Twin replaced;

  private volatile @Nullable SessionTurns turns;

  /** Whether both twins have reached the test method in step. Set once, under this monitor. */
  private volatile boolean overlapped;

  private volatile boolean outOfStep;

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
    this.strict = strict;
    instances = preparation.instances;
    first = new Twin(0, test, twin -> run(twin, one));
    second = new Twin(1, test, twin -> run(twin, other));
    races = preparation.races;
    meetings = new Meetings(first, second, rounds, null);
    supervision = new Supervision(this::pair, new Waits(rounds.roles), strict, () -> judging);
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
        // A second set-up would replace such a mock, or would take it as open and run the real
        // code.
        if (twin.stage == Twin.Stage.SET_UP && Hidden.get(this::keepsMockInStaticField, true)) {
          return;
        }
      }
      twin.stepStart = Threads.current().useEpoch();
      script.run();
    } catch (Throwable failure) {
      twin.failure = failure;
    } finally {
      twin.mocksAtEnd = Hidden.get(ThreadMocks::ofCurrentThread, ThreadMocks.NONE);
      twin.stage = Twin.Stage.ENDED;
      secondMayStart.complete(true);
      if (twin.index == 0) {
        replacedMayEnd.complete(true);
      }
      twin.openGates();
    }
  }

  private boolean keepsMockInStaticField() {
    return !first.mocksOfSetUp.isEmpty()
        && rounds.code.staticsOfTests().stream().anyMatch(ThreadMocks::isOpenHandle);
  }

  private List<Twin> pair() {
    Twin late = replaced;
    boolean isNext = second.stage == Twin.Stage.ENDED && replacedMayEnd.isDone();
    return List.of(first, (late != null && isNext) ? late : second);
  }

  /** Returns the two twins of the test method. */
  List<Twin> twins() {
    return List.of(first, second);
  }

  /**
   * Returns true if a thread runs the tear-down after a failed second set-up, in a test that has
   * mocks.
   */
  boolean lacksMocks(Thread thread) {
    Twin late = replaced;
    return late != null
        && thread.equals(late.thread)
        && late.stage == Twin.Stage.TEAR_DOWN
        && !late.isSetUp
        && instances.hasMocks();
  }

  boolean hasOneFixture() {
    return replaced != null;
  }

  /**
   * Returns true if the current thread, which one twin has started, works for the other one too.
   * That is typical of a server that the first request starts, and of one with a fixed port whose
   * second start fails without an exception.
   */
  boolean servesBoth() {
    ThreadState t = Threads.current();
    return hasOneFixture()
        || test.contacts.hasConnectedTwins
        || (overlapped
            && t.knows(first.stepStart)
            && t.knows(second.stepStart)
            && !OwnThreads.isOwn(t));
  }

  /**
   * Holds a twin whose set-up has ended until the other is ready too. Returns false if a stand-in
   * has taken its place.
   *
   * @param body runs only the test method, on the instance of this twin
   */
  boolean tryStartBody(Twin twin, Twin.Script body) {
    twin.isSetUp = true;
    Twin other = otherThan(twin);
    synchronized (this) {
      if (twin.equals(replaced) || twin.stage != Twin.Stage.SET_UP) {
        return !twin.equals(replaced); // A rule may repeat the test method.
      }
      twin.worker = Thread.currentThread();
      twin.stage = Twin.Stage.BODY;
      if (other.stage == Twin.Stage.BODY && !outOfStep) {
        overlap();
      }
    }
    twin.mocksOfSetUp =
        Hidden.get(() -> ThreadMocks.ofCurrentThread().snapshot(), ThreadMocks.NONE);
    secondMayStart.complete(true);
    twin.setUpDone.complete(true);
    twin.await(other.setUpDone);
    if (twin.index == 0 && tryReplaceSecond(body)) {
      second.thread.start();
    }
    synchronized (this) {
      outOfStep |= !overlapped;
    }
    enterBody(twin);
    return true;
  }

  private void overlap() {
    Hidden.run(() -> instances.commonMocks.startTestMethods(hasOneFixture()));
    TwinSites.openAll();
    overlapped = true;
  }

  private void enterBody(Twin twin) {
    twin.stepStart = Threads.current().useEpoch();
    if (twin.index == 1 && overlapped) {
      Hidden.run(first.mocksOfSetUp::applyInCurrentThread);
    }
    withTurns(SessionTurns::take);
  }

  private void withTurns(Consumer<SessionTurns> step) {
    SessionTurns shared = turns;
    if (shared != null) {
      Hidden.run(() -> step.accept(shared));
    }
  }

  /**
   * Creates a stand-in if the second twin has not reached the test method. The first one calls
   * this.
   */
  private synchronized boolean tryReplaceSecond(Twin.Script body) {
    if (overlapped || outOfStep || supervision.hasStopped()) {
      return false;
    }
    SpringBindings bindings = Hidden.get(SpringBindings::ofCurrentThread, SpringBindings.NONE);
    replaced = second;
    second.leftBody.countDown();
    rounds.abandon(second.part);
    second = new Twin(1, test, twin -> run(twin, () -> standIn(twin, bindings, body)));
    second.stage = Twin.Stage.BODY;
    turns = (bindings.hasTransaction() && rounds.hasTimeLimits) ? new SessionTurns() : null;
    meetings = new Meetings(first, second, rounds, turns);
    Hidden.run(instances::forgetPairs);
    overlap();
    return true;
  }

  private void standIn(Twin twin, SpringBindings bindings, Twin.Script body) throws Throwable {
    Hidden.run(bindings::bindToCurrentThread);
    enterBody(twin);
    try {
      body.run();
    } finally {
      withTurns(SessionTurns::give);
    }
  }

  /**
   * Holds a twin whose test method has ended, or whose set-up has failed, until it may run its
   * tear-down.
   */
  void startTearDown(Twin twin) {
    if (twin.stage == Twin.Stage.BODY) {
      endBody(twin);
    } else if (twin.stage == Twin.Stage.SET_UP && twin.index == 1) {
      twin.stage = Twin.Stage.TEAR_DOWN;
      twin.setUpDone.complete(true);
      twin.await(replacedMayEnd); // Its tear-down may remove the first twin's fixture.
      Hidden.run(() -> first.mocksOfSetUp.snapshot().applyInCurrentThread());
    } else if (twin.stage == Twin.Stage.SET_UP) {
      twins().forEach(each -> each.leftBody.countDown());
    }
  }

  private void endBody(Twin twin) {
    withTurns(SessionTurns::give);
    Twin other = otherThan(twin);
    twin.stage = Twin.Stage.TEAR_DOWN;
    twin.worker = twin.thread;
    twin.bodyDone.complete(true);
    twin.leftBody.countDown();
    twin.await(other.bodyDone);
    if (twin.index == 0 && other.stage != Twin.Stage.BODY) {
      twin.await(other.ended);
    } else if (other.stage != Twin.Stage.BODY) {
      other.stepStart = 0;
    }
    judge();
    Twin late = replaced;
    if (late != null && late.stage == Twin.Stage.TEAR_DOWN) {
      replacedMayEnd.complete(true);
      twin.await(late.ended);
    }
    twin.stepStart = Threads.current().useEpoch();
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
      Throwable failure =
          TwinFailures.worse(
              await(Twin.Stage.ENDED), TwinFailures.of(first, second, hasOneFixture()));
      Hidden.run(() -> count(failure));
      if (!second.mocksAtEnd.isEmpty()) { // The test leaves its mocks open for the later ones.
        Hidden.run(first.mocksAtEnd::applyInCurrentThread);
      }
      return failure;
    } finally {
      Stream.concat(twins().stream(), Stream.ofNullable(replaced))
          .forEach(twin -> twin.part.finish());
      rounds.end();
    }
  }

  /**
   * Returns a failure of the test, with a note if it may come from an object that Redflag has
   * replaced.
   */
  public Throwable explain(Throwable failure) {
    return TwinFailures.explain(
        failure, Hidden.get(instances::replacedClasses, List.of()), hasOneFixture());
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
    if (failure != null || hasOneFixture() || !instances.replacedClasses().isEmpty()) {
      rounds.leaky.add(test);
    }
    // The failure of a marked test is reported as such, so it cannot pass for a check.
    if (overlapped
        && !strict
        && (failure != null || twins().stream().anyMatch(twin -> twin.caughtFailure != null))
        && !races.hasReported()
        && twins().stream().anyMatch(this::endedEarly)) {
      rounds.log.addEndedEarly(test.name());
    } else if (overlapped) {
      rounds.log.addTwinned(test.name(), instances.hasShared(), instances.unshared);
      if (failure == null) {
        rounds.log.addFinished(test.name());
      }
    } else {
      rounds.log.addNotTwinned(
          test.name(),
          (outOfStep || failure != null)
              ? "its set-up threw or blocked"
              : "no twin reached the test method");
    }
  }

  private boolean endedEarly(Twin twin) {
    Throwable failure = twin.failure == null ? twin.caughtFailure : twin.failure;
    return failure != null && reached.endedEarly(twin.index, TwinFailures.isAssertion(failure));
  }

  /** Notes that the current thread enters a method of main code. The hooks are off. */
  void onEntry(int site) {
    if (!isInTestMethod() || reached.add(site, Influence.twinsOfCurrentThread(this))) {
      TwinSites.close(site);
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

  /** Returns true while any twin is in the test method. */
  boolean isInTestMethod() {
    return overlapped && (first.stage == Twin.Stage.BODY || second.stage == Twin.Stage.BODY);
  }

  /** Takes a race, unless it is to be reported as in an ordinary run. The hooks are off. */
  boolean tryHold(RaceScreen.Candidate race, Parties parties) {
    if (overlapped) {
      return races.tryAdd(race, parties);
    } else if (parties == Parties.ONE_TWIN) {
      return false;
    } else if (race.kind() == RaceRecord.LocationKind.STATIC
        && !outOfStep
        && first.stage != Twin.Stage.ENDED
        && parties == Parties.BOTH_TWINS) {
      return races.tryAdd(race, parties);
    }
    rounds.log.addDropped(race.variable(), Ruling.OUTSIDE_TEST);
    return true;
  }

  /** Returns the twin that a thread works for, if any. */
  @Nullable Twin twinOf(@Nullable Work work) {
    TestCase part = work == null ? null : work.test();
    if (first.part.equals(part)) {
      return first;
    }
    Twin late = replaced;
    if (late != null && late.part.equals(part)) {
      return late;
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

  Twin otherThan(Twin twin) {
    return twin.index == 0 ? second : first;
  }
}
