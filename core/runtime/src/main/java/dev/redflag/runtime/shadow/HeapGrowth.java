package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps the shadows of dead objects from inflating a heap that has no tight limit.
 *
 * <p>An identity table holds a shadow until a collection has found its object dead. Many shadows
 * are promoted before that, and the collector prefers growing the heap to collecting the old
 * generation. Once the heap has outgrown its allowance, a full collection gives that memory back.
 * Each one sets a new allowance from what is still alive, so a program that needs a large heap gets
 * it.
 */
@NullMarked
public final class HeapGrowth {
  private static final long MIN_ALLOWANCE = 256L << 20;

  /** The allowance as a multiple of the live data. HotSpot shrinks the heap to 3.3 times that. */
  private static final int HEADROOM = 5;

  /**
   * Under load, the allowance grows while full collections take more than one part in this many.
   */
  private static final int LOAD_TIME_SHARE = 100;

  /** It grows up to one part in this many of the largest heap. */
  private static final int LOAD_HEAP_SHARE = 4;

  /** Full collections may take one part in this many of the elapsed time. */
  private static final int TIME_SHARE = 20;

  /** The same share for a heap of at least twice its allowance. */
  private static final int URGENT_TIME_SHARE = 4;

  /** The multiple of its allowance that the heap may reach while a test runs. */
  private static final int EXCESS_DURING_TEST = 4;

  private static final long CHECKING = Memory.offset(HeapGrowth.class, "checking");

  /** The heap of the JVM. */
  public interface Heap extends ShadowRoom.Heap {
    /** Returns the number of bytes that the heap has obtained from the operating system. */
    long committed();
  }

  private final Heap heap;
  private long allowance;
  private long leastAllowance = MIN_ALLOWANCE;
  private long shadowsAtCollection;
  private long lastEndNanos;
  private long lastDurationNanos;

  /** A lock for the fields above that nobody waits for. */
  @SuppressWarnings("unused") // through CHECKING
  private volatile int checking;

  /** Starts watching a heap, which may always keep its initial size. */
  public HeapGrowth(Heap heap) {
    this.heap = heap;
    this.allowance = Math.max(MIN_ALLOWANCE, heap.committed() + heap.committed() / 4);
    this.lastEndNanos = heap.nanos();
  }

  /**
   * Collects the heap if shadows have inflated it. Does nothing while another thread checks.
   *
   * @param shadowsCreated the bytes of all table entries that were ever created
   */
  public void check(long shadowsCreated) {
    check(shadowsCreated, 1, false);
  }

  /**
   * Collects the heap only if shadows have inflated it far beyond its allowance. A pause can make a
   * running test fail, so it is better left until the next test starts.
   *
   * @param shadowsCreated the bytes of all table entries that were ever created
   */
  public void checkDuringTest(long shadowsCreated) {
    check(shadowsCreated, EXCESS_DURING_TEST, false);
  }

  /**
   * Collects the heap of a program without tests. If the collector soon regrows it, the program is
   * under load and gets a larger allowance, because shrinking the heap again would only cost time.
   *
   * @param shadowsCreated the bytes of all table entries that were ever created
   */
  public void checkWithoutTests(long shadowsCreated) {
    check(shadowsCreated, 1, true);
  }

  private void check(long shadowsCreated, int excess, boolean mayGrow) {
    if (Memory.U.compareAndSetInt(this, CHECKING, 0, 1)) {
      try {
        checkAlone(shadowsCreated, excess, mayGrow);
      } finally {
        checking = 0;
      }
    }
  }

  private void checkAlone(long shadowsCreated, int excess, boolean mayGrow) {
    long start = heap.nanos();
    int share = heap.committed() / 2 >= allowance ? URGENT_TIME_SHARE : TIME_SHARE;
    boolean isDue = start - lastEndNanos >= (share - 1) * lastDurationNanos;
    boolean causedByShadows =
        shadowsCreated - shadowsAtCollection >= Math.min(heap.committed(), allowance) / 16;
    if (heap.committed() / excess <= allowance || !causedByShadows || !isDue) {
      return;
    }
    long larger = Math.min(2 * allowance, heap.max() / LOAD_HEAP_SHARE);
    if (mayGrow
        && larger > allowance
        && start - lastEndNanos < LOAD_TIME_SHARE * lastDurationNanos) {
      leastAllowance = larger;
      allowance = larger;
      return;
    }
    if (!heap.collect()) {
      allowance = Long.MAX_VALUE; // Explicit collections are disabled.
      return;
    }
    // The first collection found the dead objects, and the second one frees their shadows.
    ShadowTable.sweepAll();
    ShadowRoom.sweepOrdering();
    heap.collect();
    lastEndNanos = heap.nanos();
    lastDurationNanos = lastEndNanos - start;
    shadowsAtCollection = shadowsCreated;
    allowance = Math.max(leastAllowance, Math.max(HEADROOM * heap.used(), heap.committed()));
  }
}
