package dev.redflag.agent.mode.twins.round;

import dev.redflag.agent.mode.twins.roots.CodeRoles;
import dev.redflag.agent.mode.twins.roots.Drop;
import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one {@link Round} at a time, and gives it the races between its twins. */
public final class Rounds implements RaceScreen {
  final CodeRoles roles;
  final TwinLog log;
  final Supplier<Class<?>[]> classes;
  final boolean hasTimeLimits;
  final char[] attempts = new char[TwinSites.COUNT];

  /** The test that a framework's thread is preparing, as the first twin. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  final ThreadLocal<@Nullable Preparation> prepared = new ThreadLocal<>();

  /** By the part of its second twin, each test whose two instances are being created at once. */
  final Map<TestCase, Preparation> early = Collections.synchronizedMap(new HashMap<>());

  private final Semaphore turn = new Semaphore(1);

  /** Guarded by itself. */
  private final Set<TestCase> abandoned = new HashSet<>();

  volatile @Nullable Round current;
  volatile long lastClassLoad = System.nanoTime();

  /**
   * Creates the runner of a JVM.
   *
   * @param classes returns all loaded classes
   * @param hasTimeLimits false under a debugger or the scheduler
   */
  public Rounds(CodeRoles roles, TwinLog log, Supplier<Class<?>[]> classes, boolean hasTimeLimits) {
    this.roles = roles;
    this.log = log;
    this.classes = classes;
    this.hasTimeLimits = hasTimeLimits;
  }

  /**
   * Reports that the current thread is about to create the first twin's test instance.
   *
   * @param second null if the second instance must not be created early
   */
  public void prepare(@Nullable SecondInstance second) {
    cancel();
    prepared.set(new Preparation(this, second));
  }

  /** Reports that the test that the current thread has prepared runs once. */
  public void cancel() {
    endPreparation();
  }

  private @Nullable Preparation endPreparation() {
    Preparation preparation = prepared.get();
    prepared.remove();
    if (preparation != null) {
      preparation.finish();
    }
    return preparation;
  }

  /**
   * Starts the twins of a test. The caller must {@linkplain Round#finish finish} the round.
   *
   * @param strict whether the test fails if a twin blocks
   */
  public Round start(String name, boolean strict, Twin.Script first, Twin.Script second) {
    Work work = Threads.current().history.work;
    TestCase test =
        (work != null && work.test().isRunningTest())
            ? work.test()
            : new TestCase(name, false, Threads.current().epoch);
    Preparation preparation =
        Objects.requireNonNullElseGet(endPreparation(), () -> new Preparation(this, null));
    turn.acquireUninterruptibly();
    try {
      Round round = new Round(this, test, preparation, strict, first, second);
      current = round;
      round.start();
      return round;
    } catch (RuntimeException | Error e) {
      end();
      throw e;
    }
  }

  /** Reports that some thread is loading a class. */
  public void onClassLoad() {
    lastClassLoad = System.nanoTime();
  }

  void end() {
    current = null;
    turn.release();
  }

  void abandon(TestCase part) {
    synchronized (abandoned) {
      abandoned.add(part);
    }
  }

  /** Returns true if the current thread runs a twin, or works for one. */
  public boolean isInTwin() {
    Round round = current;
    return Thread.currentThread() instanceof Twin.Runner
        || (round != null && round.twinOf(Threads.current().history.work) != null);
  }

  /** Reports that the current twin's set-up has ended, and waits for the other's. */
  public void startBody(Twin.Script body) {
    withTwin((round, twin) -> round.startBody(twin, body));
  }

  /**
   * Reports that the current twin's test method has ended, and waits until its tear-down may start.
   */
  public void endBody() {
    withTwin(Round::endBody);
  }

  /** Runs the test method of the current twin. */
  public void runBody(Twin.Script body) throws Throwable {
    startBody(body);
    try {
      body.run();
    } finally {
      endBody();
    }
  }

  private void withTwin(BiConsumer<Round, Twin> step) {
    Round round = current;
    Twin twin = round == null ? null : round.twinOf(Threads.current().history.work);
    if (round != null && twin != null) {
      step.accept(round, twin);
    }
  }

  @Override
  public boolean tryHold(Candidate race) {
    Preparation preparation = preparationOf(race);
    Round round = current;
    if (isAbandoned(race.current()) || isAbandoned(race.earlier())) {
      log.addDropped(race.variable(), Drop.BLOCKED);
    } else if (preparation != null) {
      preparation.hold(race);
    } else if (!mayBeBetweenTwins(round, race.current(), race.earlier())) {
      return false;
    } else if (round == null) {
      log.addDropped(race.variable(), Drop.OUTSIDE_TEST);
    } else {
      round.hold(race);
    }
    return true;
  }

  @Override
  public boolean tryDropOfMock(String variable, @Nullable Work one, @Nullable Work other) {
    boolean drops = mayBeBetweenTwins(current, one, other);
    if (drops) {
      log.addDropped(variable, Drop.MOCK);
    }
    return drops;
  }

  /** A thread that works for no twin, such as a server's, may act for either. */
  private static boolean mayBeBetweenTwins(
      @Nullable Round round, @Nullable Work one, @Nullable Work other) {
    if (one != null && other != null && one.test().isTwin() && other.test().isTwin()) {
      if (!one.test().equals(other.test())) {
        return true;
      } else if (one.test().isRunningTest()) {
        return round != null && round.servesBoth();
      }
    }
    return round != null && !round.isOfOtherTest(one) && !round.isOfOtherTest(other);
  }

  private @Nullable Preparation preparationOf(Candidate race) {
    Preparation found = race.current() == null ? null : early.get(race.current().test());
    return (found != null || race.earlier() == null) ? found : early.get(race.earlier().test());
  }

  private boolean isAbandoned(@Nullable Work work) {
    synchronized (abandoned) {
      return work != null && work.source() == Work.Source.TEST && abandoned.contains(work.test());
    }
  }
}
