package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.sync.EdgeKind;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a thread synchronizes while it runs the callbacks of a call on a JDK object. A lock that a
 * callback takes orders another thread's change only by chance, whereas waiting for that thread
 * orders it in every schedule. Only the thread itself uses this object.
 */
@NullMarked
public final class CallbackOrder {
  /** The thread's clock without what it has learned only from locks; null if that is nothing. */
  private @Nullable VectorClock withoutLocks;

  /** Counts the releases that give work to another thread, and the waits on a lock. */
  private int handOvers;

  /** Counts the writes of volatile and atomic variables. */
  private int signals;

  /** Counts the reads of such variables that have news, and are no part of an atomic update. */
  private int polls;

  /** Notes that the thread, whose clock was {@code before}, has acquired a clock. */
  public void onAcquire(
      ThreadState t, @Nullable VectorClock released, EdgeKind kind, VectorClock before) {
    boolean isLock = kind == EdgeKind.EXCLUSIVE_LOCK || kind == EdgeKind.SHARED_LOCK;
    if (kind == EdgeKind.VOLATILE && t.writing == null && !t.isClock(before)) {
      polls++;
    }
    if (isLock && withoutLocks == null && !t.isClock(before)) {
      withoutLocks = before;
    }
    if (withoutLocks == null || released == null || t.made(released)) {
      return;
    }
    if (isLock) {
      t.uncover(
          released); // A volatile variable can have the same clock, and its read must be seen.
    } else {
      withoutLocks = withoutLocks.join(released);
    }
  }

  /** Notes that the thread releases something. */
  public void onRelease(EdgeKind kind) {
    if (kind == EdgeKind.VOLATILE) {
      signals++;
    } else if (kind == EdgeKind.EDGE || kind == EdgeKind.BARRIER) {
      handOvers++;
    }
  }

  /** Notes that a thread has waited on a monitor or a condition, and holds its lock again. */
  public static void onWait(ThreadState t) {
    CallbackOrder order = t.jdk.callbacks;
    if (order != null) {
      order.withoutLocks = null;
      order.handOvers++;
    }
  }

  /** Notes that a thread starts or notifies another one. */
  public static void onHandOver(ThreadState t) {

    CallbackOrder order = t.jdk.callbacks;
    if (order != null) {
      order.handOvers++;
    }
  }

  /** Returns a number that changes with each hand-over. */
  public int handOvers() {
    return handOvers;
  }

  /** Returns a number that changes with each write of a volatile or atomic variable. */
  public int signals() {
    return signals;
  }

  /** Returns a number that changes with each read by which the thread may have waited. */
  public int polls() {
    return polls;
  }

  /** Returns what the thread knew at the start of a call or has waited for; null if that is all. */
  public @Nullable VectorClock awaitedSince(VectorClock start) {
    return withoutLocks == null ? null : start.join(withoutLocks);
  }

  void reset() {
    withoutLocks = null;
  }
}
