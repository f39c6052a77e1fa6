package dev.redflag.predict;

import dev.redflag.predict.ContainerHistory.Calls;
import dev.redflag.predict.ContainerHistory.Execution;
import dev.redflag.predict.instrument.ContainerCall;
import dev.redflag.predict.instrument.ContainerCall.Guard;
import dev.redflag.predict.instrument.ContainerCalls;
import dev.redflag.predict.instrument.ContainerMethods.Effect;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.race.EvidenceRecord;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.runtime.race.EvidenceRecord.StepRecord;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.race.RaceScreen;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import dev.redflag.runtime.work.Attribution;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds a check and a dependent act that no lock ties together, and an update by another thread
 * that is ordered neither before the check nor after the act.
 *
 * <p>Clocks are read before each call. The container's own synchronization orders a check after the
 * update that it sees, but does not force that order in another run.
 */
@NullMarked
final class CheckThenActs {
  private static final int PENDING = 16;

  /** How many executions of each call are recorded on containers that nobody has checked yet. */
  private static final int EARLY_UPDATES = 16;

  private static final SyncObject[] NO_LOCKS = {};

  private final ContainerCalls calls;
  private final ContainerHistory.Table histories = new ContainerHistory.Table();
  private final Set<List<Object>> reported = ConcurrentHashMap.newKeySet();

  /** By the number of the call. Replaced when it grows. */
  private volatile @Nullable CallState[] states = new CallState[0];

  private final LongAdder droppedKeys = new LongAdder();

  /** A thread's latest checks, indexed by the low bits of their numbers. */
  @SuppressWarnings("ThreadLocalUsage") // a JVM has one instance
  private final ThreadLocal<@Nullable Check[]> pending =
      ThreadLocal.withInitial(() -> new Check[PENDING]);

  @SuppressWarnings("ArrayRecordComponent")
  private record Check(
      int number, ContainerHistory history, long key, VectorClock clock, SyncObject[] locks) {}

  /** Shared by all threads without a lock: a lost update costs one more stack trace or record. */
  private static final class CallState {
    int early;
    @Nullable CallChain stack;
    @Nullable TestCase test;
  }

  CheckThenActs(ContainerCalls calls) {
    this.calls = calls;
  }

  long droppedKeys() {
    return droppedKeys.sum();
  }

  /** Records a call that the current thread is about to make. */
  void record(ThreadState t, Object container, @Nullable Object key, int number) {
    ContainerCall call = calls.get(number);
    CallState state = stateOf(number);
    ContainerHistory history = histories.find(container);
    if (!call.isCheck() && (history == null || !history.checked)) {
      if (state.early >= EARLY_UPDATES) {
        return;
      }
      state.early++;
    }
    history = history != null ? history : histories.get(container);
    long hash = call.keyed() ? KeyHash.of(key) : 0;
    if (call.effect() != Effect.NONE || !call.guards().isEmpty()) {
      execute(t, container, history, hash, call, stackOf(t, state));
    }
    if (call.isCheck()) {
      if (!history.checked) {
        history.checked = true;
      }
      pending.get()[number % PENDING] =
          new Check(number, history, hash, t.clock, exclusiveLocks(t));
    }
  }

  private CallState stateOf(int number) {
    @Nullable CallState[] known = states;
    CallState state = number < known.length ? known[number] : null;
    return state != null ? state : createState(number);
  }

  private synchronized CallState createState(int number) {
    if (number >= states.length) {
      states = Arrays.copyOf(states, 2 * (number + 1));
    }
    CallState state = Objects.requireNonNullElseGet(states[number], CallState::new);
    states[number] = state;
    return state;
  }

  private static CallChain stackOf(ThreadState t, CallState state) {
    TestCase test = t.history.work == null ? null : t.history.work.test();
    CallChain stack = state.stack;
    if (stack == null
        || (state.test != test
            && state.test != null
            && !state.test.isRunningTest()
            && test != null
            && test.isRunningTest())) {
      stack = new CallChain();
      state.stack = stack;
      state.test = test;
    }
    return stack;
  }

  private static SyncObject[] exclusiveLocks(ThreadState t) {
    if (t.locks.size() == 0) {
      return NO_LOCKS;
    }
    SyncObject[] locks = new SyncObject[t.locks.size()];
    int count = 0;
    for (int i = 0; i < locks.length; i++) {
      if (!t.locks.isShared(i)) {
        locks[count++] = t.locks.lock(i);
      }
    }
    return count == locks.length ? locks : Arrays.copyOf(locks, count);
  }

  private void execute(
      ThreadState t,
      Object container,
      ContainerHistory history,
      long key,
      ContainerCall call,
      CallChain stack) {
    Guard guard = null;
    Check check = null;
    for (Guard candidate : call.guards()) {
      Check made = pending.get()[candidate.check() % PENDING];
      if (made != null
          && made.number() == candidate.check()
          && made.history() == history
          && made.key() == key) {
        if (isCovered(t, made, candidate)) {
          guard = null; // the thread has checked again under a lock
          break;
        }
        guard = candidate;
        check = made;
      }
    }
    t.epochUsed = true; // the next release must publish this epoch
    Execution now = new Execution(call, guard, t.epoch, t.name(), stack, t.history.work);
    Execution update = null;
    Execution act;
    synchronized (history) {
      Calls own = call.keyed() ? history.of(key) : history.whole;
      if (guard != null && check != null) {
        ContainerHistory.Latest rivals = guard.rule().onlyRemovals() ? own.removals : own.updates;
        update = (guard.waits() ? own.acts : rivals).unknownTo(t.number, check.clock());
        if (guard.waits() && update != null && !update.call().equals(call)) {
          update = null;
        }
        own.acts.add(now);
      }
      act = addUpdate(t, own, now);
      if (call.keyed() && call.effect() == Effect.REMOVES) {
        Execution ofWhole = addUpdate(t, history.whole, now);
        act = act != null ? act : ofWhole;
      }
      if (history.trim()) {
        droppedKeys.increment();
      }
    }
    if (update != null) {
      report(t, container, now, update, true);
    }
    if (act != null) {
      report(t, container, act, now, false);
    }
  }

  /** Records an update, and returns another thread's act that it could have come before. */
  private static @Nullable Execution addUpdate(ThreadState t, Calls calls, Execution now) {
    Effect effect = now.call().effect();
    if (effect == Effect.NONE) {
      return null;
    }
    calls.updates.add(now);
    if (effect == Effect.REMOVES) {
      calls.removals.add(now);
    }
    Execution act = calls.acts.unknownTo(t.number, t.clock);
    Guard guard = act == null ? null : act.guard();
    return (guard != null
            && !guard.waits()
            && (effect == Effect.REMOVES || !guard.rule().onlyRemovals()))
        ? act
        : null;
  }

  private static boolean isCovered(ThreadState t, Check check, Guard guard) {
    int stillHeld = 0;
    for (int i = 0; i < check.locks().length - (guard.releasesLock() ? 1 : 0); i++) {
      stillHeld += t.locks.holds(check.locks()[i], false) ? 1 : 0;
    }
    return stillHeld > 0;
  }

  private void report(
      ThreadState t, Object container, Execution act, Execution other, boolean actsNow) {
    Guard guard = Objects.requireNonNull(act.guard());
    Work work = t.history.work;
    if (!reported.add(
        List.of(guard.check(), act.call().site().line(), work == null ? "" : work.test()))) {
      return;
    }
    Site check = calls.get(guard.check()).site();
    StackTraceElement[] actStack = (actsNow ? new CallChain() : act.stack()).frames();
    StackTraceElement[] otherStack = (actsNow ? other.stack() : new CallChain()).frames();
    StackTraceElement[] checkStack = Arrays.copyOf(actStack, Math.max(1, actStack.length));
    checkStack[0] = check.frame();
    StepRecord[] steps = {
      new StepRecord(Role.CHECK, act.thread(), check.field(), checkStack),
      new StepRecord(Role.ACT, act.thread(), act.call().site().field(), actStack),
      new StepRecord(Role.OTHER, other.thread(), other.call().site().field(), otherStack)
    };
    EvidenceRecord evidence =
        guard.fillsCache()
            ? new EvidenceRecord(Claim.CACHE_FILL, new String[0], steps, null)
            : new EvidenceRecord(Claim.CHECK_THEN_ACT, new String[0], steps, guard.rule().fix());
    boolean isField = check.operation() == null;
    RaceRecord.LocationKind ofField =
        container instanceof Class ? RaceRecord.LocationKind.STATIC : RaceRecord.LocationKind.FIELD;
    Attribution tests = Attribution.of(t, (actsNow ? other : act).work());
    RaceRecord record =
        new RaceRecord(
            "atomicity",
            isField ? ofField : RaceRecord.LocationKind.OBJECT,
            isField ? check.fieldOwner() + '.' + check.field() : container.getClass().getName(),
            -1,
            false,
            0,
            null,
            false,
            access(act, actStack),
            access(other, otherStack),
            null,
            System.identityHashCode(container),
            new Attribution(act.work(), other.work(), tests.tests()),
            evidence,
            null);
    Execution earlier = actsNow ? other : act;
    // Negative numbers keep these sites apart from the detector's.
    RaceScreen.Candidate candidate =
        new RaceScreen.Candidate(
            record.kind(),
            record.variable(),
            container instanceof Class ? null : container,
            -1 - guard.check(),
            act.call().site().line(),
            check.className(),
            earlier.epoch(),
            earlier.work(),
            () -> () -> record);
    if (!Races.tryHold(candidate)) {
      Races.publish(record);
    }
  }

  private static AccessRecord access(Execution execution, StackTraceElement[] stack) {
    Site site = execution.call().site();
    return new AccessRecord(
        true,
        site,
        execution.thread(),
        new StackTraceElement[0],
        stack,
        true,
        null,
        site.operation());
  }
}
