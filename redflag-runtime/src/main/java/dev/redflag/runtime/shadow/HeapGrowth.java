package dev.redflag.runtime.shadow;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps the shadows of dead objects from inflating a heap that has no tight limit.
 *
 * <p>An identity table holds a shadow until a collection has found its object dead. Many shadows
 * are promoted before that, and the collector prefers growing the heap to collecting the old
 * generation. Once the heap has outgrown its allowance, a full collection gives that memory back.
 * Each one sets a new allowance from what is still alive, so a program that needs a large heap gets
 * it. Only one thread calls this class.
 */
@NullMarked
public final class HeapGrowth {
  private static final long MIN_ALLOWANCE = 256L << 20;

  /** The allowance as a multiple of the live data. HotSpot shrinks the heap to 3.3 times that. */
  private static final int HEADROOM = 5;

  /** Full collections may take one part in this many of the elapsed time. */
  private static final int TIME_SHARE = 20;

  /** The heap of the JVM. */
  public interface Heap extends ShadowRoom.Heap {
    /** Returns the number of bytes that the heap has obtained from the operating system. */
    long committed();
  }

  private final Heap heap;
  private long allowance;
  private long shadowsAtCollection;
  private long earliestNanos;

  /** Starts watching a heap, which may always keep its initial size. */
  public HeapGrowth(Heap heap) {
    this.heap = heap;
    this.allowance = Math.max(MIN_ALLOWANCE, heap.committed() + heap.committed() / 4);
    this.earliestNanos = heap.nanos();
  }

  /**
   * Collects the heap if shadows have inflated it. Called after each collection.
   *
   * @param shadowsCreated the bytes of all table entries that were ever created
   */
  public void check(long shadowsCreated) {
    long start = heap.nanos();
    boolean causedByShadows = shadowsCreated - shadowsAtCollection >= heap.committed() / 16;
    if (heap.committed() <= allowance || !causedByShadows || start - earliestNanos < 0) {
      return;
    }
    if (!heap.collect()) {
      allowance = Long.MAX_VALUE; // Explicit collections are disabled.
      return;
    }
    Sweeper.sweep();
    heap.collect(); // The first collection found the dead objects, and this one frees their
    // shadows.
    long end = heap.nanos();
    earliestNanos = end + (TIME_SHARE - 1) * (end - start);
    shadowsAtCollection = shadowsCreated;
    allowance = Math.max(MIN_ALLOWANCE, Math.max(HEADROOM * heap.used(), heap.committed()));
  }
}
