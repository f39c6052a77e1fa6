package dev.redflag.runtime.hook;

import dev.redflag.runtime.handle.HandleTargets;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.NamedField;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the bulk operations of {@code MemorySegment}, after they have returned. The runtime cannot
 * name that interface, so it reads the fields of the JDK's segments and layouts.
 */
@NullMarked
public final class BulkSegmentHooks {
  private static final NamedField LENGTH = new NamedField("length");
  private static final NamedField SESSION = new NamedField("scope");
  private static final NamedField ADDRESS = new NamedField("min");
  private static final NamedField ARRAY = new NamedField("base");
  private static final NamedField OFFSET = new NamedField("offset");
  private static final NamedField LAYOUT_BYTES = new NamedField("byteSize");

  /** A check that an operation needs. The weaver passes its ordinal, and these operands. */
  public enum Check {
    /** All of the segment {@code memory}, or as many bytes as the segment {@code other} has. */
    WHOLE,
    /** {@code count} elements of an array, or of the layout {@code other}, or else bytes. */
    RANGE,
    /** The string {@code other} and its terminator, in the {@code charset} or else in UTF-8. */
    STRING,
    /** What a comparison of the whole segment has read, given its result as the count. */
    COMPARED,
    /** What a comparison of the bytes up to {@code to} has read, given its result as the count. */
    COMPARED_RANGE
  }

  private static final Check[] CHECKS = Check.values();

  private BulkSegmentHooks() {}

  /** Checks one operand of a bulk operation, from the byte or element {@code from} on. */
  public static void check(
      Object memory,
      @Nullable Object other,
      @Nullable Object charset,
      long from,
      long to,
      long count,
      int check,
      boolean write,
      int site) {
    ThreadState t = AccessChecks.thread();
    if (!AccessChecks.ON || t == null || t.inRuntime) {
      return;
    }
    try {
      if (memory.getClass().isArray()) {
        RangeHooks.run(memory, (int) from, (int) (from + count), t, site, write);
        return;
      }
      long bytes =
          switch (CHECKS[check]) {
            case WHOLE -> longOf(LENGTH, other == null ? memory : other);
            case RANGE -> other == null ? count : count * longOf(LAYOUT_BYTES, other);
            case STRING -> encodedLength(String.valueOf(other), charset, write);
            case COMPARED -> compared(longOf(LENGTH, memory), count);
            case COMPARED_RANGE -> compared(to - from, count);
          };
      checkBytes(t, memory, from, bytes, write, site);
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** The byte at a mismatch is left out, because only the lengths may have differed. */
  private static long compared(long length, long mismatch) {
    return mismatch < 0 ? length : mismatch;
  }

  /** Malformed input and a byte order mark make a decoded string a bad measure of its source. */
  @SuppressWarnings("JdkObsolete") // The runtime does not use java.nio.
  private static long encodedLength(String text, @Nullable Object charset, boolean write)
      throws Exception {
    String name = charset == null ? "UTF-8" : charset.toString();
    int terminator = name.startsWith("UTF-32") ? 4 : name.startsWith("UTF-16") ? 2 : 1;
    if (!write && (text.indexOf('\uFFFD') >= 0 || name.equals("UTF-16"))) {
      return (long) text.length() + terminator;
    }
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return (long) text.getBytes(name).length + terminator;
    } finally {
      t.inRuntime = outer;
    }
  }

  /** An element of an array counts only if the range covers all of its bytes. */
  private static void checkBytes(
      ThreadState t, Object segment, long from, long bytes, boolean write, int site) {
    if (!segment.getClass().getName().startsWith("jdk.internal.foreign.Heap")) {
      Object session = Memory.U.getReference(segment, SESSION.offsetIn(segment));
      NativeSegmentChecks.check(t, session, longOf(ADDRESS, segment) + from, bytes, write, site);
      return;
    }
    Object array = Memory.U.getReference(segment, ARRAY.offsetIn(segment));
    long start = longOf(OFFSET, segment) + from;
    long first =
        HandleTargets.indexOf(array, start + Memory.U.arrayIndexScale(array.getClass()) - 1);
    RangeHooks.run(
        array, (int) first, (int) HandleTargets.indexOf(array, start + bytes), t, site, write);
  }

  private static long longOf(NamedField field, Object object) {
    return Memory.U.getLong(object, field.offsetIn(object));
  }
}
