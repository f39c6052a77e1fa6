package dev.redflag.runtime.shadow;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The reads, or the writes, of one thread id that a table shadow has not recorded in the words of
 * their locations. It keeps the word of the latest one and the range that contains them all, and
 * the same for an older period.
 *
 * <p>Only the thread with that id changes it. Other threads read it without a lock, and trust that
 * it is precise only if its word was the same before and after they read the range.
 */
@NullMarked
public final class Footprint {
  /** The approximate size in bytes. */
  static final int WEIGHT = 72;

  private static final int[] NO_SITES = {};

  /** What a footprint stands for. */
  public enum Kind {
    /** Elements of an array. */
    ELEMENTS,
    /** Values of a map. */
    VALUES,
    /** Values of a map, while it is still attached to the shadow of the map's structure. */
    PENDING_VALUES,
    /** Accesses that may have been to another object. */
    OBJECTS
  }

  public final Kind kind;

  /** The id of the thread. */
  public final int thread;

  /** The next footprint of the same shadow and kind of access. */
  public final @Nullable Footprint next;

  /** The latest access, or an empty word. */
  public long word;

  public int from;
  public int to;

  /** Whether the access in {@link #word} really was made to each location of the range. */
  public boolean isPrecise;

  /** The latest access of the older period, or an empty word. */
  public long olderWord;

  public int olderFrom;
  public int olderTo;

  /** The last location outside the range that the thread accessed under the exact rules. */
  public int lastOutside;

  /** How often those accesses have changed their direction. It is odd while they go backward. */
  public int reversals;

  /** The sites that are suspected of a race with this footprint. A lost update repeats a report. */
  public volatile int[] suspects = NO_SITES;

  Footprint(Kind kind, int thread, @Nullable Footprint next) {
    this.kind = kind;
    this.thread = thread;
    this.next = next;
  }

  /** Returns a footprint of one access to any of some locations, or null for an empty word. */
  public static @Nullable Footprint ofAny(Kind kind, long word, int length) {
    if (word == Epoch.NONE) {
      return null;
    }
    Footprint footprint = new Footprint(kind, Epoch.thread(word), null);
    footprint.word = word;
    footprint.to = length;
    return footprint;
  }

  /** Returns the reads of a map's values, given the reads of its structure. */
  static @Nullable Footprint ofValues(@Nullable Footprint ofMap) {
    if (ofMap == null) {
      return null;
    }
    Kind kind = ofMap.kind == Kind.PENDING_VALUES ? Kind.VALUES : ofMap.kind;
    return ofAny(kind, ofMap.word, Integer.MAX_VALUE);
  }

  /** Returns the size of a list of footprints in bytes. */
  static long weight(@Nullable Footprint first) {
    long weight = 0;
    for (Footprint each = first; each != null; each = each.next) {
      weight += WEIGHT;
    }
    return weight;
  }

  /** Returns true if the range overlaps or adjoins another one. */
  @ForceInline
  public boolean touches(int start, int end) {
    return start <= to && end >= from;
  }

  /** Returns true if the present period may replace the older one. */
  @ForceInline
  public boolean coversOlder() {
    return olderWord == Epoch.NONE || (from <= olderFrom && to >= olderTo);
  }

  /** Makes the present period the older one, and begins another with an access. */
  @ForceInline
  public void restart(long access, int start, int end) {
    olderFrom = from;
    olderTo = to;
    olderWord = word;
    isPrecise = false;
    Memory.U.storeFence();
    from = start;
    to = end;
    Memory.U.storeFence();
    word = access;
    Memory.U.storeFence();
    isPrecise = true;
  }

  /** Adds an access to the present period. The first access of an epoch stands for later ones. */
  @ForceInline
  public void add(long access, int start, int end) {
    boolean isNewEpoch = !Epoch.same(access, word);
    boolean grows = start < from || end > to;
    if (isNewEpoch ? start > from || end < to : grows && (access != word || !touches(start, end))) {
      isPrecise = false;
      Memory.U.storeFence();
    }
    if (isNewEpoch) {
      word = access;
    }
    if (grows) {
      Memory.U.storeFence();
      from = Math.min(from, start);
      to = Math.max(to, end);
    }
  }

  /** Extends the present period's range over locations that may never be accessed. */
  @ForceInline
  public void widen(int start, int end) {
    if (start < from || end > to) {
      isPrecise = false;
      Memory.U.storeFence();
      from = Math.min(from, start);
      to = Math.max(to, end);
    }
  }

  /** Returns true if a word that was read from here is certainly of an access to a location. */
  public boolean proves(long access, int location) {
    Memory.U.loadFence();
    boolean contains = location >= from && location < to;
    Memory.U.loadFence();
    boolean wasPrecise = isPrecise;
    Memory.U.loadFence();
    return contains && wasPrecise && word == access;
  }
}
