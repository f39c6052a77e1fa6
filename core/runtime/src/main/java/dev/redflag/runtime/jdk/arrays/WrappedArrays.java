package dev.redflag.runtime.jdk.arrays;

import dev.redflag.runtime.hook.AccessChecks;
import dev.redflag.runtime.hook.RangeHooks;
import dev.redflag.runtime.memory.LockedHeaders;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.IdentityTable;
import dev.redflag.runtime.shadow.Sweeper;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the accesses that a JDK object makes to an array that it has kept: a {@code
 * ByteArrayInputStream}, a {@code CharArrayReader} or a {@code DatagramPacket}.
 *
 * <p>Other JDK code usually stands between the program and a stream, so the hooks are inside the
 * stream. They ignore the streams that checked code has not created. The site of each read is the
 * call of the stream's constructor.
 */
@NullMarked
public final class WrappedArrays {
  private static final Class<?> BYTES = Memory.jdkClass("java.io.ByteArrayInputStream");
  private static final long BYTES_ARRAY = Memory.offset(BYTES, "buf");
  private static final long BYTES_POSITION = Memory.offset(BYTES, "pos");
  private static final long BYTES_END = Memory.offset(BYTES, "count");

  private static final Class<?> CHARS = Memory.jdkClass("java.io.CharArrayReader");
  private static final long CHARS_ARRAY = Memory.offset(CHARS, "buf");
  private static final long CHARS_POSITION = Memory.offset(CHARS, "pos");
  private static final long CHARS_LOCK = Memory.offset(Memory.jdkClass("java.io.Reader"), "lock");

  private static final Class<?> PACKET = Memory.jdkClass("java.net.DatagramPacket");
  private static final long PACKET_ARRAY = Memory.offset(PACKET, "buf");
  private static final long PACKET_OFFSET = Memory.offset(PACKET, "offset");
  private static final long PACKET_LENGTH = Memory.offset(PACKET, "length");

  private static final Streams STREAMS = new Streams();

  private WrappedArrays() {}

  /** Runs after checked code has constructed a stream or a reader on an array. */
  public static void afterConstructor(Object stream, int site) {
    if (!AccessChecks.isOn() || Threads.current().inRuntime) {
      return;
    }
    try {
      STREAMS.get(stream).site = site;
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /**
   * Runs in a stream or a reader that holds its lock, and reads from its position.
   *
   * @param end the index after the last element that it reads; negative for all remaining bytes
   */
  public static void onRead(Object stream, int end) {
    boolean ofBytes = BYTES.isInstance(stream);
    Object array = Memory.U.getReference(stream, ofBytes ? BYTES_ARRAY : CHARS_ARRAY);
    if (array == null || !AccessChecks.isOn() || RangeHooks.isSkipped(array)) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      boolean isIgnored = t.inRuntime || t.muted != 0 || LockedHeaders.hasNoHash(stream);
      Stream known = isIgnored ? null : STREAMS.find(stream);
      if (known != null && known.site != 0) {
        int from = Memory.U.getInt(stream, ofBytes ? BYTES_POSITION : CHARS_POSITION);
        int to = end < 0 ? Memory.U.getInt(stream, BYTES_END) : end;
        Object lock = ofBytes ? stream : Memory.U.getReference(stream, CHARS_LOCK);
        LockedArrays.accessUnder(t, lock, array, from, to, known.site, false);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** Runs before a socket sends a packet, and after it has received one. */
  public static void onPacket(
      @Nullable Object socket, @Nullable Object packet, boolean received, int site) {
    if (socket == null
        || packet == null
        || socket.getClass().getClassLoader() != null // The program may override the method.
        || !AccessChecks.isOn()) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      Object array = Memory.U.getReference(packet, PACKET_ARRAY);
      if (!t.inRuntime && array != null && !RangeHooks.isSkipped(array)) {
        int from = Memory.U.getInt(packet, PACKET_OFFSET);
        int to = from + Memory.U.getInt(packet, PACKET_LENGTH);
        LockedArrays.accessUnder(t, packet, array, from, to, site, received);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    }
  }

  /** A stream that checked code has created. */
  private static final class Stream extends IdentityEntry {
    /** Written once, by the thread that creates the stream. */
    int site;

    Stream(Object referent, int hash) {
      super(referent, hash);
    }
  }

  private static final class Streams extends IdentityTable<Stream> {
    Streams() {
      Sweeper.add(this);
    }

    @Override
    protected Stream create(Object referent, int hash) {
      return new Stream(referent, hash);
    }
  }
}
