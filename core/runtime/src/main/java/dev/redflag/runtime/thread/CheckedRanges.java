package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.TableShadow;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * For each array that a thread uses often, one range of elements that it has read in its current
 * epoch, and one that it has written. Another access in such a range needs no check and no shadow.
 *
 * <p>The ranges are a cache of the same-epoch rules. They contain only elements whose access is
 * recorded in the shadow, so a conflicting access by another thread finds the race.
 */
@NullMarked
public final class CheckedRanges {
  /*
   * The table is direct-mapped by the array's identity hash, which is read from the mark word. It
   * holds no reference, so it keeps nothing alive and needs no barrier of the garbage collector. Two
   * arrays with the same 31-bit hash share their ranges. Each entry has two words:
   *
   *   key:    | rest of the hash (22) | epoch (42)               |
   *   range:  | length (32)           | first element (32)       |
   *
   * A release changes the epoch, which invalidates all entries at once.
   */
  private static final int SLOT_BITS = 9;
  private static final int EPOCH_BITS = Epoch.SITE_SHIFT;

  private static final int ENTRY_BYTES = 2 * Long.BYTES;

  /** The table of all threads that have no range yet. It stays empty. */
  static final long[] NONE = new long[4 << SLOT_BITS];

  /** The repeated accesses before a thread gets a table. Short-lived threads never do. */
  static final int FIRST_DELAY = 2_048;

  private static final int MIN_DELAY = 32;

  /** Multiplies the delay after a search that found no longer range, as with scattered accesses. */
  private static final int FRUITLESS = 16;

  /** A detector's same-epoch rules. */
  public interface Rules {
    /** Returns whether a read of an element changes nothing and finds no race. */
    boolean isRedundantRead(ThreadState t, TableShadow shadow, int location);

    /** Returns whether a write of an element changes nothing and finds no race. */
    boolean isRedundantWrite(ThreadState t, TableShadow shadow, int location);

    /**
     * Returns false if a redundant access to an array could stop being so in this epoch, without a
     * {@link #drop} of its ranges.
     */
    default boolean staysRedundant(ThreadState t, TableShadow shadow, boolean write) {
      return true;
    }

    /** Returns the first of the elements that the detector treats as one with this one. */
    default int unitStart(TableShadow shadow, int index) {
      return index;
    }

    /** Returns the index after the elements that the detector treats as one with this one. */
    default int unitEnd(TableShadow shadow, int index) {
      return index + 1;
    }

    /** Returns whether an access to an element changes nothing and finds no race. */
    @ForceInline
    default boolean isRedundantAccess(
        ThreadState t, TableShadow shadow, int location, boolean write) {
      return write ? isRedundantWrite(t, shadow, location) : isRedundantRead(t, shadow, location);
    }
  }

  private CheckedRanges() {}

  /** Returns whether an access to an element repeats one of the thread's current epoch. */
  @ForceInline
  public static boolean contains(ThreadState t, Object array, int index, boolean write) {
    int hash = Memory.peekHash(array);
    long[] table = t.checkedRanges;
    long entry = entry(hash, write);
    // The table is never null, but the test shows the JIT compiler that the loads are in the heap.
    if (table == null || Memory.U.getLong(table, entry) != key(t, hash)) {
      return false;
    }
    long range = Memory.U.getLong(table, entry + Long.BYTES);
    return ((index - (int) range) & 0xFFFF_FFFFL) < (range >>> Integer.SIZE);
  }

  /** Returns whether accesses from {@code from} to before {@code to} are all repetitions. */
  @ForceInline
  public static boolean contains(ThreadState t, Object array, int from, int to, boolean write) {
    long range = range(t, Memory.peekHash(array), write);
    return from >= start(range) && to <= end(range);
  }

  @DontInline
  private static boolean tryCreateTable(ThreadState t) {
    t.repetitionsUntilSearch = MIN_DELAY;
    if (ShadowRoom.isShort() || !Memory.HAS_RANDOM_HASHES) {
      return false;
    }
    t.checkedRanges = new long[NONE.length];
    return true;
  }

  /** A stack overflow must not separate the stores, and they need the same depth of stack. */
  @ForceInline
  private static void store(ThreadState t, long entry, long key, long range) {
    Memory.U.putLong(t.checkedRanges, entry + Long.BYTES, range);
    Memory.U.putLong(t.checkedRanges, entry, key);
  }

  /**
   * Notes a repeated access outside the array's range. Now and then, it searches the shadow for the
   * range around the element. The delay until the next search pays for this one.
   */
  @ForceInline
  public static void noteRepetition(
      ThreadState t, Rules rules, TableShadow shadow, int index, boolean write) {
    CheckedElements.add(t, shadow, index, write);
    if (--t.repetitionsUntilSearch < 0) {
      search(t, rules, shadow, index, write);
    }
  }

  @DontInline
  private static void search(
      ThreadState t, Rules rules, TableShadow shadow, int index, boolean write) {
    t.repetitionsUntilSearch = MIN_DELAY + (index & 7); // A fixed period could miss an array.
    if (index < 0 || index >= shadow.length() || shadow.hasRaced) {
      return;
    }
    if (!rules.staysRedundant(t, shadow, write)) {
      t.repetitionsUntilSearch *= FRUITLESS;
      return;
    }
    long known = range(t, shadow.hash(), write);
    int from = rules.unitStart(shadow, index);
    int to = rules.unitEnd(shadow, index);
    int steps = 0;
    for (; from > 0; steps++) {
      if (from == end(known)) {
        from = start(known);
      } else if (rules.isRedundantAccess(t, shadow, from - 1, write)) {
        from = rules.unitStart(shadow, from - 1);
      } else {
        break;
      }
    }
    for (; to < shadow.length(); steps++) {
      if (to == start(known)) {
        to = end(known);
      } else if (rules.isRedundantAccess(t, shadow, to, write)) {
        to = rules.unitEnd(shadow, to);
      } else {
        break;
      }
    }
    boolean isFruitless = to - from <= end(known) - start(known);
    long delay = (isFruitless ? FRUITLESS : 1) * (t.repetitionsUntilSearch + (long) steps);
    if (tryStore(t, shadow, from, to, write) && isFruitless) {
      t.repetitionsInEpoch = (t.searchEpoch == t.epoch ? t.repetitionsInEpoch : 0) + delay;
      t.searchEpoch = t.epoch;
      delay += CheckedElements.begin(t, shadow, write);
    }
    t.repetitionsUntilSearch = (int) Math.min(delay, Integer.MAX_VALUE);
    Memory.U.fullFence(); // A thread that has just dropped the ranges may have missed this one.
    if (!rules.staysRedundant(t, shadow, write)) {
      drop(t, shadow);
    }
  }

  /** Adds a range of elements whose accesses the thread has just recorded. */
  @SuppressWarnings("ReferenceEquality")
  public static void add(ThreadState t, TableShadow shadow, int from, int to, boolean write) {
    if (t.checkedRanges == NONE && t.repetitionsUntilSearch > 0) {
      t.repetitionsUntilSearch--;
    } else if (from < to && !shadow.hasRaced) {
      tryStore(t, shadow, from, to, write);
    }
  }

  /** Returns false if the thread can cache no accesses now. */
  @SuppressWarnings("ReferenceEquality")
  private static boolean tryStore(
      ThreadState t, TableShadow shadow, int from, int to, boolean write) {
    if (!t.epochUsed || (t.checkedRanges == NONE && !tryCreateTable(t))) {
      return false; // In the first case, the next release may not change the key.
    }
    if (!shadow.hasCheckedRanges) {
      shadow.hasCheckedRanges = true;
    }
    merge(t, shadow.hash(), from, to, write);
    if (write) {
      merge(t, shadow.hash(), from, to, false); // A write covers later reads.
    }
    return true;
  }

  /** Joins a range with the known one if they touch, and otherwise keeps the longer one. */
  private static void merge(ThreadState t, int hash, int from, int to, boolean write) {
    long known = range(t, hash, write);
    boolean touches = from <= end(known) && start(known) <= to;
    int start = touches ? Math.min(from, start(known)) : from;
    long length = (touches ? Math.max(to, end(known)) : to) - (long) start;
    if (length >= (known >>> Integer.SIZE)) {
      store(t, entry(hash, write), key(t, hash), (length << Integer.SIZE) | start);
    }
  }

  /**
   * Drops the ranges of an array that has raced, in all threads. Further accesses then report their
   * own sites and stack traces, and get {@link RacedRanges}. A thread that stores a range at this
   * moment may keep it.
   */
  @DontInline
  public static void noteRace(TableShadow shadow) {
    shadow.hasRaced = true;
    drop(shadow);
  }

  /** Drops the ranges of an array in all threads, except one that is stored at this moment. */
  public static void drop(TableShadow shadow) {
    if (shadow.hasCheckedRanges) {
      shadow.hasCheckedRanges = false;
      for (ThreadState thread : Threads.all()) {
        drop(thread, shadow);
      }
    }
  }

  private static void drop(ThreadState thread, TableShadow shadow) {
    Memory.U.putLongVolatile(thread.checkedRanges, entry(shadow.hash(), false), 0);
    Memory.U.putLongVolatile(thread.checkedRanges, entry(shadow.hash(), true), 0);
    CheckedElements.drop(thread, shadow.hash());
  }

  @ForceInline
  private static long range(ThreadState t, int hash, boolean write) {
    long entry = entry(hash, write);
    return Memory.U.getLong(t.checkedRanges, entry) == key(t, hash)
        ? Memory.U.getLong(t.checkedRanges, entry + Long.BYTES)
        : 0;
  }

  @ForceInline
  private static long entry(int hash, boolean write) {
    long slot = hash & ((1 << SLOT_BITS) - 1);
    return Memory.LONGS + slot * (2 * ENTRY_BYTES) + (write ? ENTRY_BYTES : 0);
  }

  @ForceInline
  private static long key(ThreadState t, int hash) {
    return ((long) (hash >>> SLOT_BITS) << EPOCH_BITS) | t.epoch;
  }

  private static int start(long range) {
    return (int) range;
  }

  private static int end(long range) {
    return (int) range + (int) (range >>> Integer.SIZE);
  }
}
