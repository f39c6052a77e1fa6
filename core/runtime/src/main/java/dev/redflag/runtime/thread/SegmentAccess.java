package dev.redflag.runtime.thread;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A thread's current access to a {@code MemorySegment}. The call site knows its mode and site, but
 * only the JDK computes its address, so the hooks in both places meet here. Owned by one thread.
 */
@NullMarked
public final class SegmentAccess {
  /** The mode of an ordered write whose address is not known yet, or 0. */
  public int pendingMode;

  /** The site of that write. */
  public int pendingSite;

  /** The session that owns the memory; null once the access has been checked. */
  public @Nullable Object session;

  /** The array of a heap segment, or null for native memory. */
  public @Nullable Object base;

  /** The offset in the array as {@code Unsafe} counts it, or the absolute address. */
  public long offset;

  /** The number of bytes. */
  public int width;

  /** Returns the record of a thread. */
  public static SegmentAccess of(ThreadState t) {
    SegmentAccess access = t.segmentAccess;
    if (access == null) {
      access = new SegmentAccess();
      t.segmentAccess = access;
    }
    return access;
  }
}
