package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.sync.SyncObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A thread's side of the lazy release of locks. Only that thread accesses it.
 *
 * <p>A normal release builds a vector clock and ends the epoch. Most locks are next acquired by the
 * thread that released them, so {@link #defer} only stores the inputs of the clock in the lock.
 * Another thread builds the clock when it acquires the lock ({@link SyncObject#settle}). The same
 * thread may instead {@link #resume} the epoch. This is safe, because a release that no other
 * thread acquired creates no happens-before edge.
 *
 * <p>The state table shows how each event changes the two flags. A dash means no change.
 *
 * <pre>
 * Event                        Epoch                      clockBehind  resumable
 * defer, epoch used            ends                       true         true, unless published early
 * defer, epoch unused          -                          -            false
 * resume, new epoch unused     previous one continues     -            false
 * resume, new epoch used       previous one counts too    -            false
 * publishEarly                 ends at the next release   -            false
 * normal release               ends if used               false        false
 * </pre>
 */
@NullMarked
final class LazyRelease {
  /** The lock of the last deferred release that ended an epoch. */
  private @Nullable SyncObject lastReleased;

  /** The value of {@link ThreadState#since} before that release. */
  private long sinceAtRelease;

  /** True if the previous epoch was published only to {@link #lastReleased}. */
  private boolean resumable;

  /** True if the thread's own entry in its vector clock is older than the previous epoch. */
  private boolean clockBehind;

  /** The last epoch that was published before it ended, or 0. */
  private long publishedEarly;

  /**
   * Releases a lock that the thread still holds, without building a clock.
   *
   * @return false if the caller must release the lock normally
   */
  @SuppressWarnings("ReferenceEquality")
  boolean defer(ThreadState t, SyncObject lock) {
    if (t.sharesNumber) {
      return false;
    }
    if (lock.owedBy() != 0 && lock.owedBy() != t.serial) {
      lock.settle(); // this thread releases the lock without having acquired it
    }
    long epoch = t.epoch;
    if (!t.epochUsed) {
      lock.owe(t.clock, clockBehind ? epoch - 1 : Epoch.NONE, t.serial);
      resumable = false; // the previous epoch is now published twice
      return true;
    }
    if (Epoch.clock(epoch) == Epoch.MAX_CLOCK) {
      return false;
    }
    lock.owe(t.clock, epoch, t.serial);
    resumable = epoch != publishedEarly;
    sinceAtRelease = t.since();
    t.begin(epoch + 1);
    t.epochUsed = false;
    clockBehind = true;
    if (lastReleased != lock) { // avoids the write barrier of the garbage collector
      lastReleased = lock;
    }
    return true;
  }

  /**
   * Continues the epoch that {@link #defer} ended, as if the thread had held the lock throughout.
   * Accesses since the release keep their epoch, but both epochs count as current from now on.
   *
   * <p>An epoch is not resumed while extra stack traces are collected, because each execution of a
   * site needs its own epoch to get its own stack trace.
   *
   * @return false if the epoch cannot be resumed, so that the caller must acquire the lock normally
   */
  @SuppressWarnings("ReferenceEquality")
  boolean resume(ThreadState t, SyncObject lock) {
    if (!resumable || lastReleased != lock || lock.owedBy() != t.serial || t.sharesNumber) {
      return false;
    }
    if (t.history.sampler.separatesExecution()) {
      return false;
    }
    lock.forgive();
    resumable = false;
    if (!t.epochUsed) {
      t.epochUsed = true; // first, because Thread.stop can abort the call below
      t.begin(t.epoch - 1);
    }
    t.extendPresent(sinceAtRelease);
    return true;
  }

  /** Records that an epoch is published before it ends, and all earlier epochs with it. */
  void publishEarly(long epoch) {
    publishedEarly = epoch;
    resumable = false;
  }

  /** Returns true if a normal release must first update the thread's own entry in its clock. */
  boolean isClockBehind() {
    return clockBehind;
  }

  /** Records a normal release, which has brought the thread's clock up to date. */
  void recordNormalRelease() {
    clockBehind = false;
    resumable = false;
  }
}
