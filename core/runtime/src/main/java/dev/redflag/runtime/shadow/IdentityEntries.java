package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.DontInline;

/**
 * The entries of one segment of an {@link IdentityTable}, up to a fixed number.
 *
 * <p><b>Goals.</b> Little work for the collector where objects come and go by the million.
 * References that are stored all over a large array each dirty a card of their own, and lead the
 * collector all over the heap.
 *
 * <p><b>Representation.</b> The entries in the order in which they came, and an open-addressed
 * index of numbers, at most half full. A slot of the index is 0, or has an entry's position plus
 * one in the bits by which slots are chosen, and the rest of its hash above them: a probe looks at
 * no other entry than the one that it is likely to want. Slots and positions are filled once; a
 * position is emptied when its referent is gone.
 *
 * <p><b>Memory ordering.</b> Changed under the segment's lock, read without. An entry and then its
 * slot are put by release stores, and a reader acquires the slot.
 */
final class IdentityEntries {
  private static final int FEWEST = 1 << 5;

  private final IdentityEntry[] entries;
  private final int[] index;

  /** Positions that were filled. */
  private int used;

  /** The first position that {@link #dropGone} has not looked at. */
  private int unseen;

  /** Makes room for {@code count} entries, and half as many again. */
  IdentityEntries(int count) {
    int room = FEWEST;
    while (room < count + (count >> 1)) {
      room <<= 1;
    }
    entries = new IdentityEntry[room];
    index = new int[room << 1];
  }

  /** The entry of {@code referent}, or null. */
  IdentityEntry find(Object referent, int hash) {
    int[] slots = index;
    int mask = slots.length - 1;
    for (int i = hash & mask; ; i = i + 1 & mask) {
      int slot = Memory.U.getIntAcquire(slots, offset(i));
      if (slot == 0) {
        return null;
      }
      if (((slot ^ hash) & ~mask) == 0) {
        IdentityEntry e = entries[(slot & mask) - 1];
        if (e != null && e.isFor(referent)) {
          return e;
        }
      }
    }
  }

  /** Returns true if another entry has the hash of this one. */
  boolean hasTwin(IdentityEntry entry) {
    int mask = index.length - 1;
    for (int i = entry.hash & mask; ; i = i + 1 & mask) {
      int slot = Memory.U.getIntAcquire(index, offset(i));
      if (slot == 0) {
        return false;
      }
      IdentityEntry other = entries[(slot & mask) - 1];
      if (other != null && other != entry && other.hash == entry.hash) {
        return true;
      }
    }
  }

  boolean isFull() {
    return used == entries.length;
  }

  /** How many entries were added, those that are dropped among them. */
  int used() {
    return used;
  }

  /**
   * Adds an entry where there is room. If the one before is gone, a collection came between: what
   * that has found is dropped now, or the next one would copy it once more.
   */
  void add(IdentityEntry e) {
    if (used > unseen && entries[used - 1].refersTo(null)) {
      dropGone(unseen);
    }
    place(e);
  }

  private void place(IdentityEntry e) {
    int mask = index.length - 1;
    int i = e.hash & mask;
    while (index[i] != 0) {
      i = i + 1 & mask;
    }
    Memory.U.putReferenceRelease(
        entries, Memory.REFERENCES + ((long) used << Memory.REFERENCE_SHIFT), e);
    used++;
    Memory.U.putIntRelease(index, offset(i), e.hash & ~mask | used);
  }

  private static long offset(int slot) {
    return Memory.INTS + (long) slot * Integer.BYTES;
  }

  /** Drops the entries from a position on whose referents are gone; how many of them are left. */
  @DontInline
  private int dropGone(int from) {
    unseen = used;
    int left = 0;
    for (int i = from; i < used; i++) {
      IdentityEntry e = entries[i];
      if (e != null && e.refersTo(null)) {
        entries[i] = null;
        e.dispose();
      } else if (e != null) {
        left++;
      }
    }
    return left;
  }

  /** The entries that live, with room for more; these themselves where they are that already. */
  IdentityEntries living() {
    int left = dropGone(0);
    if (left == used && !isFull()) {
      return this;
    }
    IdentityEntries made = new IdentityEntries(left);
    for (IdentityEntry e : entries) {
      if (e != null) {
        made.place(e);
      }
    }
    return made;
  }

  /** Has each entry that can be done without look as if its referent were gone. */
  void giveUp() {
    for (IdentityEntry e : entries) {
      if (e != null && e.giveUp()) {
        e.clear(); // threads that have it at hand do not find it any more
      }
    }
  }

  /** Bytes that the entries hold. Needs no lock. */
  long weight() {
    long weight = 0;
    for (IdentityEntry e : entries) {
      weight += e == null ? 0 : e.weight();
    }
    return weight;
  }
}
