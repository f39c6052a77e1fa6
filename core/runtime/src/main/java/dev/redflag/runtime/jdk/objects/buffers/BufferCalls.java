package dev.redflag.runtime.jdk.objects.buffers;

import dev.redflag.runtime.jdk.objects.locations.StateChecks;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The hook of the absolute bulk {@code get} and {@code put} methods of buffers. */
@NullMarked
public final class BufferCalls {
  /** A flag of {@link #beforeRange}: the call writes the buffer. */
  public static final int WRITES = 1;

  /** A flag of {@link #beforeRange}: the range is as long as the array. */
  public static final int WHOLE = 2;

  private BufferCalls() {}

  /**
   * Runs before a call that reads or writes a range of a buffer, starting at an index.
   *
   * @param other the destination array, or the source array or buffer
   * @param offset the start of the range in {@code other}
   * @param flags {@link #WRITES} and {@link #WHOLE}
   */
  public static void beforeRange(
      @Nullable Object buffer,
      int index,
      @Nullable Object other,
      int offset,
      int length,
      int flags,
      int site) {
    if (!StateChecks.ON || buffer == null || other == null || site == 0) {
      return;
    }
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    try {
      boolean whole = (flags & WHOLE) != 0;
      boolean write = (flags & WRITES) != 0;
      BufferElements.range(t, buffer, index, other, offset, length, whole, write, site);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }
}
