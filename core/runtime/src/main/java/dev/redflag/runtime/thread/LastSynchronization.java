package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A thread's last acquire and last release, which explain in a report why two accesses race.
 *
 * <p>Only the thread writes the fields. Another thread that reads them for a report may see values
 * that do not belong together. That affects only the wording of the explanation.
 */
@NullMarked
public final class LastSynchronization {
  /** The start of {@link #describeAcquire} if the thread has acquired something. */
  public static final String LEARNED = "last synchronized with another thread through ";

  /** The start of {@link #describeRelease} if the last release came after the access. */
  public static final String PUBLISHED_SINCE = "has since released ";

  /** The start of {@link #describeRelease} if the last release came before the access. */
  public static final String PUBLISHED_BEFORE =
      "has released nothing since that access; earlier, it released ";

  private static final long RELEASED = Memory.offset(LastSynchronization.class, "released");

  private @Nullable SyncObject acquired;
  private @Nullable EdgeKind acquireKind;
  private @Nullable SyncObject released;
  private @Nullable EdgeKind releaseKind;

  /** All accesses with a smaller clock value are published. */
  private int releaseClock;

  LastSynchronization() {}

  /** Records an acquire that changed the thread's vector clock. */
  public void recordAcquire(SyncObject from, EdgeKind kind) {
    acquired = from;
    acquireKind = kind;
  }

  /** Records a release that published the accesses before the given clock value. */
  @SuppressWarnings("ReferenceEquality")
  public void recordRelease(SyncObject to, EdgeKind kind, int clock) {
    if (releaseKind != kind) {
      releaseKind = kind;
    }
    releaseClock = clock;
    if (released != to) {
      Memory.U.putReferenceRelease(this, RELEASED, to);
    }
  }

  /** Drops the references to the sync objects, whose clocks the ended thread must not retain. */
  void dropObjects() {
    acquired = null;
    Memory.U.putReferenceRelease(this, RELEASED, null);
  }

  /** Describes the last acquire. Only the thread itself calls this. */
  public String describeAcquire() {
    EdgeKind kind = acquireKind;
    return kind == null
        ? "has not synchronized with another thread since it started"
        : LEARNED + Synchronization.named(kind, acquired);
  }

  /** Describes the last release, and whether it published the access with the given shadow word. */
  public String describeRelease(long word) {
    EdgeKind kind = releaseKind;
    if (kind == null) {
      return "has released nothing";
    }
    String name = Synchronization.named(kind, released);
    return (releaseClock > Epoch.clock(word) ? PUBLISHED_SINCE : PUBLISHED_BEFORE) + name;
  }
}
