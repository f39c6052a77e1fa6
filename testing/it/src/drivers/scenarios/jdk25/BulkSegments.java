import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.nio.charset.StandardCharsets.UTF_16LE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Each of 15 bulk operations uses the bytes of a segment before a given end. Another thread then
 * writes the last of those bytes if the second argument is "inside", and otherwise the next byte.
 */
public class BulkSegments {
  static final int SIZE = 10_000;
  static boolean isNative;
  static int distance;

  public static void main(String[] args) throws Exception {
    isNative = args[0].equals("native");
    distance = args[1].equals("inside") ? 1 : 0;
    MemorySegment own = MemorySegment.ofArray(new byte[16]);
    var ints = JAVA_INT_UNALIGNED;
    check(9_000, s -> s.asSlice(8, 8_992).fill((byte) 1));
    check(16, s -> s.copyFrom(own));
    check(20, s -> own.copyFrom(s.asSlice(4, 16)));
    check(12, s -> s.asSlice(0, 12).toArray(JAVA_BYTE));
    check(11, s -> MemorySegment.copy(own, 0, s, 3, 8));
    check(12, s -> MemorySegment.copy(s, ints, 4, own, ints, 0, 2));
    check(16, s -> MemorySegment.copy(s, ints, 4, new int[3], 0, 3));
    check(10, s -> MemorySegment.copy(new int[3], 1, s, ints, 2, 2));
    check(7, s -> s.setString(2, "\u00fc\u00df"));
    check(8, s -> s.setString(2, "ab", UTF_16LE));
    check(104, s -> s.getString(100));
    check(106, s -> s.getString(100, UTF_16LE));
    check(16, s -> s.asSlice(0, 16).mismatch(MemorySegment.ofArray(new byte[16])));
    check(100, s -> MemorySegment.mismatch(s, 90, 100, MemorySegment.ofArray(new byte[10]), 0, 10));
    byte[] array = new byte[16];
    inTurn(() -> MemorySegment.copy(own, JAVA_BYTE, 0, array, 2, 4), () -> array[6 - distance] = 1);
  }

  static void check(int end, Consumer<MemorySegment> operation) throws InterruptedException {
    MemorySegment segment =
        isNative ? Arena.ofAuto().allocate(SIZE) : MemorySegment.ofArray(new byte[SIZE]);
    segment.setString(100, "abc");
    inTurn(() -> operation.accept(segment), () -> segment.set(JAVA_BYTE, end - distance, (byte) 0));
  }

  /** An opaque flag keeps the tasks from overlapping, but does not order them. */
  static void inTurn(Runnable first, Runnable second) throws InterruptedException {
    AtomicBoolean isDone = new AtomicBoolean();
    Thread thread =
        Thread.ofPlatform()
            .start(
                () -> {
                  first.run();
                  isDone.setOpaque(true);
                });
    while (!isDone.getOpaque()) {
      Thread.yield();
    }
    second.run();
    thread.join();
  }
}
