package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.sync.SyncObject;
import java.util.Arrays;

/**
 * Reads that a thread makes under stamps of {@code StampedLock}s, without their locks: whether they
 * race is known when the stamps are validated. Owned by the thread.
 */
public final class HeldReads {
  /** Reads that are held. More are dropped where a stamp has a keeper, else checked at once. */
  private static final int CAPACITY = 4096;

  /**
   * The same, where there was no stamp, since a writer held the lock: the program may know by the
   * zero that it need not validate.
   */
  private static final int CAPACITY_WITHOUT_STAMP = 64;

  /** Stamps at which the reads are dropped, so that the closed ones can be forgotten. */
  private static final int MANY_STAMPS = 64;

  /** Written racily: a count for people. */
  private static long dropped;

  /** One read, as a detector is told of it. */
  public static final class Read {
    public final Object base;
    public final long slot;
    public final Object side;
    public final int site;

    /** The thread's epoch at the time. */
    public final long epoch;

    /** What the thread knew of others at the time. */
    public final VectorClock clock;

    /** Whether it races with plain writes alone. */
    public boolean isAtomic;

    /** Where its site does not tell what was read: the target of a handle, the class of a clone. */
    public Object target;

    private Read(Object base, long slot, Object side, int site, long epoch, VectorClock clock) {
      this.clock = clock;
      this.base = base;
      this.slot = slot;
      this.side = side;
      this.site = site;
      this.epoch = epoch;
    }
  }

  private final ThreadState thread;
  private Read[] reads = new Read[8];
  private int size;

  /** The last of the stamps that are open, or that a read which is held may be made under. */
  private Stamp innermost;

  /** Stamps since the reads were last cleared. */
  private int stamps;

  public HeldReads(ThreadState thread) {
    this.thread = thread;
  }

  /** The number of reads of all threads that were never checked. */
  public static long dropped() {
    return dropped;
  }

  /** Counts reads that are not checked. */
  public static void countDropped(int count) {
    dropped += count;
  }

  /** From now on reads are made under one more stamp. */
  public void open(SyncObject lock, long stamp) {
    if (++stamps > MANY_STAMPS) {
      countDropped(size);
      clear();
    }
    innermost = new Stamp(lock, stamp, innermost);
  }

  /** The stamp that was taken last, which leads to the others; null where none is left. */
  public Stamp innermost() {
    return innermost;
  }

  /** Holds a read back; false where it must be checked now. */
  public boolean hold(Object base, long slot, Object side, int site) {
    if (size >= (innermost.value == 0 ? CAPACITY_WITHOUT_STAMP : CAPACITY)) {
      return dropWhereKept();
    }
    if (size == reads.length) {
      reads = Arrays.copyOf(reads, size << 1);
    }
    thread.epochUsed = true; // so that a release shows
    reads[size] = new Read(base, slot, side, site, thread.epoch, thread.clock);
    size++;
    return true;
  }

  private boolean dropWhereKept() {
    for (Stamp s = innermost; s != null; s = s.outer) {
      if (s.isOpen && s.keeper != 0) {
        countDropped(1);
        return true;
      }
    }
    return false;
  }

  /** The same for a read that is atomic. */
  public boolean holdAtomic(Object base, long slot, Object side, int site) {
    int number = size;
    boolean held = hold(base, slot, side, site);
    if (size > number) {
      reads[number].isAtomic = true;
    }
    return held;
  }

  /** Sets the {@link Read#target} of the reads from a number on. */
  public void describe(int from, Object target) {
    for (int i = from; i < size; i++) {
      reads[i].target = target;
    }
  }

  public int size() {
    return size;
  }

  public Read read(int i) {
    return reads[i];
  }

  /** Forgets the reads, and the stamps that are closed. */
  public void clear() {
    Arrays.fill(reads, 0, size, null);
    size = 0;
    stamps = 0;
    innermost = firstOpen(innermost);
    for (Stamp s = innermost; s != null; s = s.outer) {
      s.validated = 0;
      s.outer = firstOpen(s.outer);
    }
  }

  private static Stamp firstOpen(Stamp from) {
    Stamp s = from;
    while (s != null && !s.isOpen) {
      s = s.outer;
    }
    return s;
  }

  /**
   * Whether no writer has taken one of the locks up to now. A writer takes it before what it writes
   * is known to the detector: a write that was found is not of such a one, if none has. Counts
   * where one has.
   */
  public boolean isStillValid() {
    for (Stamp s = innermost; s != null; s = s.outer) {
      if (!s.isStillValid()) {
        countDropped(1);
        return false;
      }
    }
    return true;
  }
}
