package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.AtomicAccesses;
import dev.redflag.runtime.shadow.AtomicLocations;
import dev.redflag.runtime.shadow.ReadSets;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.ReservedStackAccess;

/**
 * The atomic accesses to a location, and the check of plain ones against them.
 *
 * <p>Atomic accesses race with plain ones only (JLS 17.4.5 with the access modes of {@code
 * VarHandle}), so that they need not be ordered among each other, and the last one says nothing of
 * those before.
 *
 * <p>An access that the present one is ordered after is dropped where whatever races with it races
 * with the present one too: a read drops reads, a write drops both.
 *
 * <p>Memory ordering: an atomic access is entered here before it looks at the words of plain ones,
 * and a plain one puts its word before it looks here, each with a full fence between: of two that
 * meet, one sees the other.
 */
final class FastTrackAtomics {
  /**
   * Whether any plain field of an object was accessed atomically: in most programs none is. Set
   * before the first such access is entered, never taken back.
   */
  private static volatile boolean ofFields;

  private FastTrackAtomics() {}

  /**
   * Enters an atomic access of a thread in its present epoch; whether it was not there yet. Without
   * the lock, a thread may find its own word of its present epoch, which nobody takes out.
   */
  static boolean enter(ThreadState t, long slot, Object side, int site, boolean write) {
    AtomicAccesses all = get(slot, side, site);
    long word = Epoch.at(t.epoch, site);
    if (Epoch.same(ReadSets.wordOf(all.writes, t.number), word)
        || !write && Epoch.same(ReadSets.wordOf(all.reads, t.number), word)) {
      return false; // who races with this one races with that one
    }
    t.epochUsed = true;
    put(t, all, word, write);
    Memory.U.fullFence();
    return true;
  }

  @ReservedStackAccess
  private static void put(ThreadState t, AtomicAccesses all, long word, boolean write) {
    all.lock();
    try {
      drop(t, all.reads);
      if (write) {
        drop(t, all.writes);
        all.writes = ReadSets.add(all.writes, word);
      } else {
        all.reads = ReadSets.add(all.reads, word);
      }
    } finally {
      all.unlock();
    }
  }

  private static void drop(ThreadState t, long[] words) {
    for (int i = 0; i < words.length; i++) {
      if (words[i] != Epoch.NONE && t.knows(words[i])) {
        words[i] = Epoch.NONE;
      }
    }
  }

  @ReservedStackAccess
  @DontInline
  private static boolean races(ThreadState t, AtomicAccesses all, boolean write) {
    all.lock();
    try {
      return isUnknown(t, all.writes, true) || write && isUnknown(t, all.reads, false);
    } finally {
      all.unlock();
    }
  }

  /**
   * Whether a thread is not ordered after one of the accesses, which is told in {@code t.prior}.
   */
  private static boolean isUnknown(ThreadState t, long[] words, boolean written) {
    for (long word : words) {
      if (word != Epoch.NONE && !t.knows(word)) {
        return t.prior.set(word, written);
      }
    }
    return false;
  }

  /** The atomic accesses to a location, made now where there were none. */
  static AtomicAccesses get(long slot, Object side, int site) {
    if (!ofFields && !(side instanceof TableShadow)) {
      ofFields = true;
    }
    AtomicLocations all =
        side instanceof TableShadow shadow
            ? shadow.makeAtomics()
            : SideAccess.get(side, site).makeAtomics();
    return all.get(Slot.ordinal(slot));
  }

  /** The atomic accesses to a location; null where there were none. */
  private static AtomicAccesses find(long slot, Object side, int site) {
    AtomicLocations all;
    if (side instanceof TableShadow shadow) {
      all = shadow.atomics();
    } else {
      ReadSets sets = ofFields ? SideAccess.find(side, site) : null;
      all = sets == null ? null : sets.atomics();
    }
    return all == null ? null : all.find(Slot.ordinal(slot));
  }

  /** Returns false if no field of an object has been accessed atomically. */
  @ForceInline
  static boolean mayExist(Object target, int site) {
    ReadSets sets = ofFields ? SideAccess.find(target, site) : null;
    return sets != null && sets.atomics() != null;
  }

  /** Whether a plain access, which is entered, races with an atomic or an excused one. */
  static boolean raceWith(ThreadState t, long slot, Object side, int site, boolean write) {
    AtomicAccesses atomic = find(slot, side, site);
    return atomic != null && withExcused(t, atomic, site, write, false, races(t, atomic, write));
  }

  /**
   * Completes the check of an access that the words do not hold.
   *
   * @param atomic whether the access cannot race with atomic ones
   * @param hasRace whether it races with an access in the words
   */
  static boolean finishCheck(
      ThreadState t,
      long slot,
      Object side,
      int site,
      boolean write,
      boolean atomic,
      boolean hasRace) {
    AtomicAccesses all = find(slot, side, site);
    if (all == null) {
      return hasRace;
    }
    return withExcused(t, all, site, write, atomic, hasRace || (!atomic && races(t, all, write)));
  }

  private static boolean withExcused(
      ThreadState t, AtomicAccesses all, int site, boolean write, boolean atomic, boolean hasRace) {
    return all.excused.length + all.excusedAtomics.length == 0
        ? hasRace
        : ExcusedAccesses.races(t, all, site, write, atomic, hasRace);
  }

  static boolean isAtomic(int site) {
    Site known = Sites.site(site);
    return known != null && known.isAtomic();
  }
}
