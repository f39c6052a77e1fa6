package dev.redflag.rows;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.rows.call.ServiceCall;
import dev.redflag.rows.jdbc.JdbcGate;
import dev.redflag.rows.memory.RehearsedMemory;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.thread.Work;
import dev.redflag.twins.roots.HeldRaces;
import dev.redflag.twins.roots.Parties;
import dev.redflag.twins.round.CommonMocks;
import dev.redflag.twins.round.Rounds;
import dev.redflag.twins.shared.Hidden;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows the threads that work for a rehearsed call, including the tasks that it has started. It
 * gives them their own state of each mock and collection, and screens their data races. Callers
 * have the hooks off.
 */
final class RehearsedThreads implements JdbcGate.Rehearsers, RaceScreen {
  /** What the calls of one rehearsal have in common. */
  static final class Group {
    final HeldRaces races;

    /** A mocked method that the calls have used, and that may stand for a lock. */
    volatile @Nullable String mockedLock;

    /**
     * Whether the test makes the call in a set-up, which stands for the start of the application.
     */
    final boolean isOfSetUp;

    Group(HeldRaces races, boolean isOfSetUp) {
      this.races = races;
      this.isOfSetUp = isOfSetUp;
    }
  }

  /** One call. A mock is identified by its settings, because a reset replaces the handler. */
  private static final class Part {
    final WeakReference<Group> group;
    final Map<Object, Object> handlers = Collections.synchronizedMap(new IdentityHashMap<>());

    /** A task may outlive the rehearsal, but a finished one must not keep the program's objects. */
    final SoftReference<RehearsedMemory.Changes> changes;

    Part(Group group, RehearsedMemory.Changes changes) {
      this.changes = new SoftReference<>(changes);
      this.group = new WeakReference<>(group);
    }
  }

  private final Rounds rounds;
  private final Map<TestCase, Part> parts = Collections.synchronizedMap(new WeakHashMap<>());

  RehearsedThreads(Rounds rounds) {
    this.rounds = rounds;
  }

  /** Returns a call that makes its thread, and all work that it starts, count as rehearsed. */
  <T> Supplier<T> enlist(
      Group group, RehearsedMemory.Changes changes, TestCase test, Supplier<T> call) {
    TestCase part = new TestCase(test);
    parts.put(part, new Part(group, changes));
    return () -> {
      Threads.current().history.workFor(new Work(part, Work.Source.TEST, null));
      return call.get();
    };
  }

  /** Runs a rehearsal so that the test does not count as one that uses a second thread. */
  <T> T aside(TestCase test, Supplier<T> rehearsal) {
    ThreadState t = Threads.current();
    Work own = t.history.work;
    t.history.work = new Work(new TestCase(test), Work.Source.TEST, null);
    try {
      return rehearsal.get();
    } finally {
      t.history.work = own;
    }
  }

  private @Nullable Part partOf(@Nullable Work work) {
    return (work == null || !work.test().isTwin()) ? null : parts.get(work.test());
  }

  @Override
  public boolean includeCurrentThread() {
    return partOf(Threads.current().history.work) != null;
  }

  @Override
  public <T> T outside(Callable<T> work) throws Exception {
    ThreadState t = Threads.current();
    Work own = t.history.work;
    if (own != null) {
      t.history.work = new Work(own.test().whole(), own.source(), null);
    }
    try {
      return work.call();
    } finally {
      t.history.work = own;
    }
  }

  /** Returns what the current thread's execution has changed, if it works for a rehearsed call. */
  private RehearsedMemory.@Nullable Changes changesOfCurrentThread() {
    ThreadState t = Threads.current();
    Work work = t.inRuntime ? null : t.history.work;
    if (work == null || !work.test().isTwin()) {
      return null;
    }
    return Hidden.call(
        () -> {
          Part part = partOf(work);
          RehearsedMemory.Changes changes = part == null ? null : part.changes.get();
          // A thread that a call has started may go on to serve the program.
          return (changes == null || (changes.memory().hasEnded() && !work.isCertain()))
              ? null
              : changes;
        });
  }

  /** Returns the collection that the current thread is to use. The hooks may be on. */
  @Nullable Object beforeUse(@Nullable Object target, String method, @Nullable Object user) {
    RehearsedMemory.Changes changes = changesOfCurrentThread();
    if (changes == null) {
      return target;
    } else if (user != null) {
      Hidden.run(() -> changes.onUser(user));
    }
    if (target == null) {
      return null;
    }
    Work work = Threads.current().history.work;
    boolean isTask = work == null || work.source() != Work.Source.TEST;
    Object used = Hidden.call(() -> changes.use(target, method, isTask));
    if (used == null) {
      throw new IllegalStateException(
          "Redflag has stopped this rehearsal before a change that it could not undo");
    }
    return used;
  }

  /** Notes that the current thread assigns a field. The hooks may be on. */
  void beforeStore(Object holder, String field) {
    RehearsedMemory.Changes changes = changesOfCurrentThread();
    if (changes != null) {
      Hidden.run(() -> changes.onStore(holder, field));
    }
  }

  /** Notes that the current thread fills a library's cache. The hooks may be on. */
  void beforeCaching(Object cache, Object key) {
    RehearsedMemory.Changes changes = changesOfCurrentThread();
    if (changes != null) {
      Hidden.run(() -> changes.onCaching(cache, key));
    }
  }

  /**
   * Returns a copy of a mock's handler if the current thread is rehearsing, and else the handler.
   * The copy has the test's stubs, but the test never sees its calls.
   */
  Object handlerOf(Object handler, Object settings, @Nullable Object invocation) {
    Part part = partOf(Threads.current().history.work);
    if (part == null) {
      return handler;
    }
    Group group = part.group.get();
    if (group != null && invocation != null) {
      Method method = (Method) Reflective.get(invocation, "getMethod");
      String name = method.getDeclaringClass().getSimpleName() + '.' + method.getName();
      group.mockedLock = ServiceCall.LOCK_NAMES.matcher(name).matches() ? name : group.mockedLock;
    }
    return part.handlers.computeIfAbsent(settings, key -> CommonMocks.unobservedCopyOf(handler));
  }

  @Override
  public boolean tryHold(Candidate race) {
    Part current = partOf(Threads.current().history.work);
    Part earlier = partOf(race.earlier());
    if (current == null && earlier == null) {
      return rounds.tryHold(race);
    } else if (current == null || earlier == null || current == earlier) {
      // The locks of a driver are not tracked during a rehearsal, so only main code can be judged.
      return !rounds.roles().isMain(race.accessor()) || hasCopies(current) || hasCopies(earlier);
    }
    Group group = current.group.get();
    return group == null
        || group.isOfSetUp
        || group.races.tryAdd(onOriginal(race, current), Parties.BOTH_TWINS);
  }

  /** An element of a copied collection lacks the edge from the thread that has added it. */
  private static boolean hasCopies(@Nullable Part part) {
    RehearsedMemory.Changes changes = part == null ? null : part.changes.get();
    return changes != null && changes.hasCopies();
  }

  /** No root leads to the copy of a collection, so its race is one on the program's collection. */
  private static Candidate onOriginal(Candidate race, Part part) {
    RehearsedMemory.Changes changes = part.changes.get();
    Object holder = race.holder();
    return (changes == null || holder == null)
        ? race
        : new Candidate(
            race.kind(),
            race.variable(),
            changes.memory().originalOf(holder),
            race.site(),
            race.earlierSite(),
            race.accessor(),
            race.earlierEpoch(),
            race.earlier(),
            race.capture());
  }

  @Override
  public boolean tryDropOfMock(String variable, long earlierEpoch, @Nullable Work earlier) {
    return includeCurrentThread()
        || partOf(earlier) != null
        || rounds.tryDropOfMock(variable, earlierEpoch, earlier);
  }
}
