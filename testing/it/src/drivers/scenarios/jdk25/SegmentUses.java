import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Two threads use one memory segment in the way that the argument names. */
public class SegmentUses {
  static final VarHandle INT = JAVA_INT.varHandle();
  static final VarHandle ELEMENT = JAVA_INT.arrayElementVarHandle();
  static int payload;

  public static void main(String[] args) throws Exception {
    MemorySegment segment =
        args[0].equals("heap")
            ? MemorySegment.ofArray(new int[4])
            : Arena.ofShared().allocate(16, 8);
    switch (args[0]) {
      case "signal" -> { // The two handles reach the same address through different coordinates.
        VarHandle bound = MethodHandles.insertCoordinates(INT, 0, segment.asSlice(8), 0L);
        both(
            () -> {
              segment.set(JAVA_INT, 0, ++payload);
              ELEMENT.setRelease(segment, 0L, 2L, 1);
            },
            () -> {
              while ((int) bound.getAcquire() == 0) {
                Thread.yield();
              }
              payload += segment.get(JAVA_INT, 0);
            });
      }
      case "atomic" -> {
        Runnable add = () -> INT.getAndAdd(segment, 0L, 1);
        both(add, add);
      }
      case "apart" -> both(() -> segment.set(JAVA_INT, 0, 1), () -> segment.set(JAVA_INT, 4, 1));
      default ->
          both(() -> segment.setAtIndex(JAVA_INT, 1, 1), () -> ELEMENT.set(segment, 0L, 1L, 2));
    }
  }

  static void both(Runnable one, Runnable other) throws InterruptedException {
    Thread thread = new Thread(one);
    thread.start();
    other.run();
    thread.join();
  }
}
