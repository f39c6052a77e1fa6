package dev.redflag.predict;

import dev.redflag.agent.lifecycle.JvmEnd;
import dev.redflag.agent.lifecycle.OwnThread;
import dev.redflag.predict.BlockedThreads.Holder;
import dev.redflag.predict.BlockedThreads.Wait;
import dev.redflag.predict.runtime.detector.ScheduleThread;
import dev.redflag.runtime.race.DeadlockRecords;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.runtime.race.EvidenceRecord.StepRecord;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.CallChain;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import dev.redflag.runtime.work.Attribution;
import dev.redflag.runtime.work.RunningTests;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports deadlocks while the program hangs. No hook runs before a synchronized method blocks, so
 * it polls. The threads cannot be examined at one instant. A cycle therefore counts only if two
 * polls in a row show it, and none of its threads has taken a lock in between.
 */
@NullMarked
final class DeadlockWatchdog implements Runnable {
  private static final long PERIOD_MILLIS = 200;
  private static final long PERIOD_AT_EXIT_MILLIS = 20;

  private static final String FIX_OF_INITIALIZERS =
      "a static initializer must not use a subclass, or wait for a lock or a thread, that needs its class;"
          + " move that code to a separate holder class, or initialize the classes in one thread before other threads use them";

  /** Whether a deadlock is reported at once, and not only if the JVM hangs or ends in it. */
  private final boolean reportsAll;

  private final @Nullable HangLimit hangs;
  private final InitializerWaits initializers;

  /** The threads that were blocked at the last poll, with their progress. */
  private Map<ThreadState, Long> blocked = Map.of();

  /** The cycles of the last poll, and the threads that were in or behind them. */
  private Set<Set<Holder>> cycles = Set.of();

  private volatile Set<ThreadState> doomed = Set.of();
  private final Map<Set<Holder>, RaceRecord> proved = new HashMap<>();
  private final CarrierWatch carriers = new CarrierWatch();

  private DeadlockWatchdog(
      Instrumentation instrumentation, boolean reportsAll, @Nullable HangLimit hangs) {
    this.reportsAll = reportsAll;
    this.hangs = hangs;
    this.initializers = new InitializerWaits(instrumentation);
  }

  /**
   * Starts the watchdog's thread.
   *
   * @param reportsAll whether the option deadlocks is on
   * @param hangs ends the JVM if it hangs in a deadlock; null to leave it hanging
   */
  static void start(
      Instrumentation instrumentation, boolean reportsAll, @Nullable HangLimit hangs) {
    DeadlockWatchdog watchdog = new DeadlockWatchdog(instrumentation, reportsAll, hangs);
    OwnThread.start("Redflag deadlock watchdog", watchdog);
    JvmEnd.beforeReport(watchdog::checkAtExit);
  }

  /** Reports the deadlocks of a JVM that is ending, and that has had no watchdog. */
  static void checkOnce(Instrumentation instrumentation) {
    new DeadlockWatchdog(instrumentation, false, null).checkAtExit();
  }

  @Override
  public void run() {
    Threads.current().inRuntime = true;
    while (Faults.count() == 0) {
      pause(reportsAll ? PERIOD_MILLIS : 5 * PERIOD_MILLIS);
      try {
        poll();
        List<RaceRecord> present = presentDeadlocks();
        if (hangs != null && hangs.isReached(doomed, present, System.nanoTime())) {
          if (!reportsAll) {
            present.forEach(Races::publish);
          }
          hangs.endJvm(present);
        }
      } catch (OutOfMemoryError e) {
        // This is the program's problem, and it may pass.
      } catch (RuntimeException | LinkageError e) {
        Faults.caught(e);
      }
    }
  }

  /** Reports the deadlocks in which the JVM ends, even those that have only just begun. */
  private void checkAtExit() {
    for (int i = 0; i < 4 && (poll() || (i == 0 && initializers.isUndecided())); i++) {
      pause(PERIOD_AT_EXIT_MILLIS);
    }
    if (!reportsAll) {
      presentDeadlocks().forEach(Races::publish);
    }
  }

  private synchronized List<RaceRecord> presentDeadlocks() {
    return cycles.stream().map(proved::get).filter(Objects::nonNull).toList();
  }

  private static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      // A program may interrupt all threads. The next poll just comes earlier.
    }
  }

  /**
   * Returns whether any thread is blocked. The lock makes the check at exit wait for a deadlock
   * that the watchdog is still publishing, which the final report would otherwise miss.
   */
  private synchronized boolean poll() {
    List<RaceRecord> found = new ArrayList<>();
    boolean anyBlocked = examine(found);
    if (reportsAll) {
      found.forEach(Races::publish);
    }
    return anyBlocked;
  }

  private boolean examine(List<RaceRecord> found) {
    List<ThreadState> threads = Threads.all();
    Map<ThreadState, Long> now = new HashMap<>(initializers.poll(threads));
    boolean awaitsClass = !now.isEmpty();
    for (ThreadState t : threads) {
      if (BlockedThreads.isBlocked(t.thread)
          || (awaitsClass && t.thread.getState() == Thread.State.WAITING)) {
        now.put(t, BlockedThreads.progressOf(t));
      }
    }
    List<ThreadState> stuck =
        now.keySet().stream().filter(t -> Objects.equals(now.get(t), blocked.get(t))).toList();
    blocked = now;
    Set<Set<Holder>> before = cycles;
    cycles = new HashSet<>();
    doomed = Set.of();
    for (List<Holder> cycle :
        stuck.isEmpty() ? List.<List<Holder>>of() : findCycles(threads, stuck)) {
      Set<Holder> members = Set.copyOf(cycle);
      cycles.add(members);
      if (before.contains(members) && !proved.containsKey(members)) {
        RaceRecord record = recordOf(cycle);
        proved.put(members, record);
        found.add(record);
      }
    }
    // A cycle of pinned threads also keeps the carriers, which is no second finding.
    RaceRecord starvation = (reportsAll && cycles.isEmpty()) ? carriers.poll(threads) : null;
    if (starvation != null) {
      found.add(starvation);
    }
    return !now.isEmpty();
  }

  /** In each cycle, a holder's thread waits for the lock of the next holder. */
  private List<List<Holder>> findCycles(List<ThreadState> threads, List<ThreadState> stuck) {
    BlockedThreads locks = new BlockedThreads(threads);
    Map<ThreadState, Wait> waits = new HashMap<>();
    for (ThreadState t : stuck) {
      Wait wait = initializers.waitOf(t, threads);
      if (wait == null) {
        wait = BlockedThreads.isBlocked(t.thread) ? locks.waitOf(t) : locks.waitForTask(t);
      }
      waits.put(t, wait);
    }
    boolean shrunk = true;
    while (shrunk) {
      shrunk = waits.values().removeIf(wait -> !isBlockedBy(wait, waits.keySet()));
    }
    doomed = Set.copyOf(waits.keySet());
    List<List<Holder>> cycles = new ArrayList<>();
    Set<ThreadState> visited = new HashSet<>();
    for (ThreadState start : stuck) {
      List<ThreadState> path = new ArrayList<>();
      List<Holder> holders = new ArrayList<>();
      ThreadState next = start;
      for (Wait wait = waits.get(next); wait != null && visited.add(next); wait = waits.get(next)) {
        Holder holder =
            wait.holders().stream()
                .filter(h -> waits.containsKey(h.thread()))
                .min(Comparator.comparing(Holder::lock))
                .orElseThrow();
        path.add(next);
        holders.add(holder);
        next = holder.thread();
      }
      List<Holder> cycle =
          path.contains(next) ? holders.subList(path.indexOf(next), holders.size()) : List.of();
      boolean handedOver =
          cycle.size() > 1
              && cycle.stream().map(Holder::lock).distinct().count() == 1
              && cycle.stream()
                  .anyMatch(h -> h.sync() == null || !h.thread().locks.holds(h.sync(), true));
      // Waits for tasks are examined only beside waits for classes, so no other cycle has them.
      boolean isComplete =
          cycle.stream().noneMatch(BlockedThreads::isTask)
              || cycle.stream().anyMatch(InitializerWaits::isInitialization);
      if (!cycle.isEmpty() && !handedOver && isComplete) {
        cycles.add(cycle);
      }
    }
    return cycles;
  }

  private static boolean isBlockedBy(Wait wait, Set<ThreadState> threads) {
    long among =
        wait.holders().stream().filter(holder -> threads.contains(holder.thread())).count();
    return among > 0 && (wait.certain() || among == wait.holders().size());
  }

  private static RaceRecord recordOf(List<Holder> cycle) {
    List<StepRecord> steps = new ArrayList<>();
    for (int i = 0; i < cycle.size(); i++) {
      steps.addAll(stepsOf(cycle.get(i), cycle.get((i + 1) % cycle.size()).lock()));
    }
    boolean ofInitializers = cycle.stream().anyMatch(InitializerWaits::isInitialization);
    RaceRecord record =
        recordOf(Claim.ACTUAL_DEADLOCK, steps, cycle.stream().map(Holder::thread).toList());
    return ofInitializers ? DeadlockRecords.withFix(record, FIX_OF_INITIALIZERS) : record;
  }

  /** Returns the record of a deadlock, which belongs to the tests of the given threads. */
  static RaceRecord recordOf(Claim claim, List<StepRecord> steps, List<ThreadState> threads) {
    List<TestCase> tests = new ArrayList<>();
    for (ThreadState t : threads) {
      TestCase test = RunningTests.haveStarted() ? Attribution.likelyTest(t) : null;
      if (test != null && !tests.contains(test)) {
        tests.add(test);
      }
    }
    return DeadlockRecords.of(
        claim, steps.toArray(new StepRecord[0]), new String[0], new Attribution(null, null, tests));
  }

  /** Returns what a blocked thread holds and what it wants. */
  static List<StepRecord> stepsOf(Holder holder, String wanted) {
    ThreadState t = holder.thread();
    StackTraceElement[] stack = stackOf(t.thread);
    Site site = holder.sync() == null ? null : Sites.site(ScheduleThread.siteOf(t, holder.sync()));
    String name = Threads.nameOf(t.thread);
    StackTraceElement[] atHold =
        (InitializerWaits.isInitialization(holder) || BlockedThreads.isTask(holder))
            ? InitializerWaits.stackOfHold(holder, stack)
            : DeadlockRecords.stackOfHold(stack, site, holder.lock());
    return List.of(
        new StepRecord(Role.HOLDS, name, holder.lock(), atHold),
        new StepRecord(Role.WANTS, name, wanted, stack));
  }

  /**
   * Returns a stack trace without the frames in which the thread parks, and without hidden ones.
   */
  static StackTraceElement[] stackOf(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .dropWhile(
            frame ->
                Stream.of("jdk.internal.", "java.lang.", "java.util.concurrent.locks.")
                    .anyMatch(frame.getClassName()::startsWith))
        .filter(frame -> frame.getClassName().indexOf('/') < 0)
        .limit(CallChain.MAX_FRAMES)
        .toArray(StackTraceElement[]::new);
  }
}
