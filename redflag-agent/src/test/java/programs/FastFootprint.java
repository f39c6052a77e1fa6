package programs;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Prints the bytes allocated for an object of eight fields, once its sites have retired. */
public final class FastFootprint {
  private static final int OBJECTS = 100_000;
  static volatile Object kept;

  int a;
  int b;
  int c;
  int d;
  int e;
  int f;
  int g;
  int h;

  private static void allocate() {
    for (int i = 0; i < OBJECTS; i++) {
      FastFootprint object = new FastFootprint();
      object.a = i;
      kept = object;
    }
  }

  public static void main(String[] args) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    allocate();
    long before = threads.getCurrentThreadAllocatedBytes();
    allocate();
    System.out.println((threads.getCurrentThreadAllocatedBytes() - before) / OBJECTS);
  }
}
