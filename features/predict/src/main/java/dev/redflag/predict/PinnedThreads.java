package dev.redflag.predict;

import dev.redflag.predict.BlockedThreads.Holder;
import dev.redflag.runtime.race.DeadlockRecords;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.runtime.race.EvidenceRecord.StepRecord;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds out why the virtual threads that keep all carriers are pinned, and what they wait for. */
@NullMarked
final class PinnedThreads {
  /** The native methods in which a thread can wait for a class initializer. */
  private static final Set<String> INITIALIZING =
      Set.of("forName0", "ensureClassInitialized0", "allocateInstance");

  private static final String NO_LOCK = "no lock that the pinned threads want";

  /**
   * What a pinned thread waits for.
   *
   * @param holders the threads that can end the wait; empty if any thread can
   */
  private record Need(String subject, List<Holder> holders) {}

  private final List<ThreadState> threads;
  private final Set<ThreadState> pinned;
  private final BlockedThreads locks;
  private final List<Holder> initializers;

  PinnedThreads(List<ThreadState> threads, Set<ThreadState> pinned) {
    this.threads = threads;
    this.pinned = pinned;
    this.locks = new BlockedThreads(threads);
    this.initializers =
        threads.stream()
            .filter(t -> (!t.virtual || pinned.contains(t)) && runsInitializer(t))
            .map(t -> new Holder(t, NO_LOCK, null))
            .toList();
  }

  /**
   * Returns the record of the deadlock, or null if there is none.
   *
   * @param ready a thread that needs a carrier
   * @param orPossible whether a deadlock counts although a platform thread may still end it
   */
  @Nullable RaceRecord recordOf(ThreadState ready, boolean orPossible) {
    List<StepRecord> steps = new ArrayList<>();
    Map<ThreadState, Holder> starved = new LinkedHashMap<>();
    boolean proved = true;
    for (ThreadState t : pinned) {
      Need need = needOf(t);
      if (need == null) {
        return null;
      }
      proved &= !need.holders().isEmpty();
      for (Holder holder : need.holders()) {
        if (VirtualThreads.parallelismOf(holder.thread().thread) == 0) {
          proved = false;
        } else if (!pinned.contains(holder.thread())) {
          starved.put(holder.thread(), holder);
        }
      }
      String name = Threads.nameOf(t.thread);
      StackTraceElement[] stack = DeadlockWatchdog.stackOf(t.thread);
      steps.add(
          new StepRecord(
              Role.HOLDS, name, "a carrier, and is pinned because it " + reasonOf(t), stack));
      steps.add(new StepRecord(Role.WANTS, name, need.subject(), stack));
    }
    if (starved.isEmpty()) {
      starved.put(ready, new Holder(ready, NO_LOCK, null));
    }
    starved
        .values()
        .forEach(holder -> steps.addAll(DeadlockWatchdog.stepsOf(holder, DeadlockRecords.CARRIER)));
    return (proved || orPossible)
        ? DeadlockWatchdog.recordOf(
            proved ? Claim.ACTUAL_DEADLOCK : Claim.POSSIBLE_DEADLOCK, steps, List.copyOf(pinned))
        : null;
  }

  /** Returns null for a thread that does not wait for another one, as in a native call. */
  private @Nullable Need needOf(ThreadState t) {
    Thread.State state = t.thread.getState();
    if (state == Thread.State.RUNNABLE) {
      StackTraceElement[] stack = t.thread.getStackTrace();
      boolean waits =
          stack.length > 0
              && (!stack[0].isNativeMethod() || INITIALIZING.contains(stack[0].getMethodName()))
              && initializers.stream().anyMatch(other -> !other.thread().equals(t));
      return waits ? new Need("a class that another thread initializes", initializers) : null;
    }
    List<Holder> holders = locks.waitOf(t).holders();
    if (!holders.isEmpty()) {
      return new Need(holders.get(0).lock(), holders);
    }
    Object blocker = LockSupport.getBlocker(t.thread);
    if (blocker == null) {
      return new Need(state == Thread.State.BLOCKED ? "a monitor" : "a signal", List.of());
    }
    String type = blocker.getClass().getNestHost().getName();
    if (BlockedThreads.isBlocked(t.thread) && blocker instanceof AbstractQueuedSynchronizer lock) {
      // A free lock wakes only the first thread in its queue.
      Thread first = lock.getFirstQueuedThread();
      return new Need(
          type,
          threads.stream()
              .filter(
                  other ->
                      other.thread.equals(first)
                          && !pinned.contains(other)
                          && other.thread.getState() == Thread.State.RUNNABLE)
              .map(other -> new Holder(other, "the first place in the queue of " + type, null))
              .toList());
    }
    return new Need("a signal from " + type, List.of());
  }

  private static String reasonOf(ThreadState t) {
    Thread.State state = t.thread.getState();
    if (state == Thread.State.RUNNABLE) {
      return "waits for a class initializer";
    } else if (runsInitializer(t)) {
      return "runs a class initializer";
    } else if (Runtime.version().feature() >= 24) { // Monitors no longer pin (JEP 491).
      return "was called from native code";
    } else if (state == Thread.State.BLOCKED) {
      return "waits for a monitor";
    }
    boolean hasNativeCaller =
        Stream.of(t.thread.getStackTrace()).skip(1).anyMatch(StackTraceElement::isNativeMethod);
    return hasNativeCaller ? "was called from native code" : "holds a monitor";
  }

  private static boolean runsInitializer(ThreadState t) {
    return Stream.of(t.thread.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().equals("<clinit>"));
  }
}
