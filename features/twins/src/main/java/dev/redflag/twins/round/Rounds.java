package dev.redflag.twins.round;

import dev.redflag.runtime.mode.twins.TwinSites;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.roots.HeldRaces;
import dev.redflag.twins.roots.MainCode;
import dev.redflag.twins.roots.Parties;
import dev.redflag.twins.roots.Roots;
import dev.redflag.twins.roots.Ruling;
import dev.redflag.twins.shared.CodeRoles;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one {@link Round} at a time, and gives it the races between its twins. */
public final class Rounds implements RaceScreen {
  private static final int COMMON_FIXTURES = 1_024;

  final CodeRoles roles;
  final TwinLog log;
  final MainCode code;

  final boolean hasTimeLimits;
  final char[] attempts = new char[TwinSites.COUNT];

  /** The test that a framework's thread is preparing, as the first twin. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  final ThreadLocal<@Nullable Preparation> prepared = new ThreadLocal<>();

  /** By the part of its second twin, each test whose two instances are being created at once. */
  final Map<TestCase, Preparation> early = Collections.synchronizedMap(new HashMap<>());

  /** See {@link Influence}. */
  final Set<TestCase> leaky =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** The latest objects that test code has created outside the twins. Guarded by itself. */
  private final Deque<WeakReference<Object>> commonFixtures = new ArrayDeque<>();

  private volatile List<WeakReference<Object>> sharedArguments = List.of();

  private final Semaphore turn = new Semaphore(1);

  /** Guarded by itself. */
  private final Set<TestCase> abandoned = new HashSet<>();

  volatile @Nullable Round current;

  private volatile @Nullable Rehearsing rehearsing;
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
    this.code = new MainCode(roles, classes);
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

  /** Shares these classes from now on. Their new objects deserve new meetings. */
  public void guess(Set<String> classNames) {
    if (roles.guess(classNames)) {
      Arrays.fill(attempts, (char) 0);
    }
  }

  public CodeRoles roles() {
    return roles;
  }

  /** Returns true while a test runs as twins. */
  public boolean isRunning() {
    return current != null;
  }

  /** Returns a collection that judges the races of two other threads like those of twins. */
  public HeldRaces holdRaces(Supplier<Roots> roots) {
    return new HeldRaces(code, roots, (variable, ruling) -> {});
  }

  public void setRehearsing(Rehearsing rehearsals) {
    rehearsing = rehearsals;
  }

  /** Returns the rehearsals, or null without the option {@code rows}. */
  public @Nullable Rehearsing rehearsing() {
    return rehearsing;
  }

  /** Reports that some thread is loading a class. */
  public void onClassLoad() {
    lastClassLoad = System.nanoTime();
  }

  void end() {

    current = null;
    turn.release();
  }

  void addCommonFixture(Object object) {
    synchronized (commonFixtures) {
      commonFixtures.add(new WeakReference<>(object));
      if (commonFixtures.size() > COMMON_FIXTURES) {
        commonFixtures.remove();
      }
    }
  }

  List<WeakReference<Object>> commonFixtures() {
    synchronized (commonFixtures) {
      return List.copyOf(commonFixtures);
    }
  }

  /** Notes the arguments that the next twins must share, although nothing says that they may. */
  public void shareArguments(List<Object> arguments) {
    sharedArguments = arguments.stream().map(WeakReference::new).toList();
  }

  List<Object> sharedArguments() {
    return sharedArguments.stream().map(WeakReference::get).filter(Objects::nonNull).toList();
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

  /** Returns true if the current thread runs the second twin, or works for it. */
  public boolean isInSecondTwin() {
    Twin twin = twinIn(current);
    return twin != null && twin.index == 1;
  }

  /**
   * Reports that the current twin's set-up has ended, and waits for the other's. Returns false if
   * this twin must leave out the test method.
   */
  public boolean tryStartBody(Twin.Script body) {
    Round round = current;
    Twin twin = twinIn(round);
    return round == null || twin == null || round.tryStartBody(twin, body);
  }

  /**
   * Waits until the current twin may run its tear-down, after its test method or a failed set-up.
   */
  public void startTearDown() {
    Round round = current;
    Twin twin = twinIn(round);
    if (round != null && twin != null) {
      round.startTearDown(twin);
    }
  }

  /** Runs the test method of the current twin. */
  public void runBody(Twin.Script body) throws Throwable {
    try {
      if (tryStartBody(body)) {
        body.run();
      }
    } catch (Throwable thrown) {
      Twin twin = twinIn(current);
      if (twin != null) {
        twin.thrown = thrown;
      }
      throw thrown;
    } finally {
      startTearDown();
    }
  }

  /** Notes that the current twin's test method has failed, if the adapter catches that failure. */
  public void onCaughtFailure(Throwable failure) {
    Twin twin = twinIn(current);
    if (twin != null) {
      twin.caughtFailure = failure;
    }
  }

  static @Nullable Twin twinIn(@Nullable Round round) {
    return round == null ? null : round.twinOf(Threads.current().history.work);
  }

  @Override
  public boolean tryHold(Candidate race) {
    Work work = Threads.current().history.work;
    Preparation preparation = preparationOf(work, race.earlier());
    Round round = current;
    if (isAbandoned(work) || isAbandoned(race.earlier())) {
      log.addDropped(race.variable(), Ruling.BLOCKED);
      return true;
    } else if (preparation != null) {
      preparation.hold(race);
      return true;
    }
    Parties parties = new Influence(round, leaky).partiesOf(race.earlierEpoch(), race.earlier());
    if (parties == null) {
      return false;
    } else if (round == null) {
      log.addDropped(race.variable(), Ruling.OUTSIDE_TEST);
      return true;
    }
    return round.tryHold(race, parties);
  }

  @Override
  public boolean tryDropOfMock(String variable, long earlierEpoch, @Nullable Work earlier) {
    Parties parties = new Influence(current, leaky).partiesOf(earlierEpoch, earlier);
    boolean drops = parties != null && parties != Parties.ONE_TWIN;
    if (drops) {
      log.addDropped(variable, Ruling.MOCK);
    }
    return drops;
  }

  private @Nullable Preparation preparationOf(@Nullable Work one, @Nullable Work other) {
    Preparation found = one == null ? null : early.get(one.test());
    return (found != null || other == null) ? found : early.get(other.test());
  }

  private boolean isAbandoned(@Nullable Work work) {
    synchronized (abandoned) {
      return work != null && work.source() == Work.Source.TEST && abandoned.contains(work.test());
    }
  }
}
