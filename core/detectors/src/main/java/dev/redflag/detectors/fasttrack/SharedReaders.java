package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.hot.FrozenReads;
import dev.redflag.runtime.shadow.ReadPlanes;
import dev.redflag.runtime.shadow.ReadSets;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.SideAccess;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;

/**
 * The read vector of a read-shared location: the last read epoch of each thread. A field keeps it
 * in its object's {@link ReadSets}, and a table shadow in its {@link ReadPlanes}. The caller of
 * each method holds the location's lock. A frozen location has further entries in {@link
 * FrozenReads}.
 */
@NullMarked
final class SharedReaders {
  private static final long[] NO_READS = {};

  private SharedReaders() {}

  /** Creates the vector from two concurrent reads. */
  @DontInline
  static void create(long slot, Object side, int site, long first, long second) {
    int location = Slot.ordinal(slot);
    if (side instanceof TableShadow shadow) {
      ReadPlanes planes = shadow.makeReadPlanes();
      planes.putFirst(location, first);
      planes.get(Epoch.thread(second)).put(location, second);
    } else {
      long[] set = ReadSets.add(new long[2], first);
      SideAccess.get(side, site).put(location, ReadSets.add(set, second));
    }
  }

  /** Sets the entry of a thread. */
  @DontInline
  static void put(ThreadState t, long slot, Object side, int site, long read) {
    int location = Slot.ordinal(slot);
    if (side instanceof TableShadow shadow) {
      shadow.makeReadPlanes().get(t.number).put(location, read);
      return;
    }
    ReadSets sets = SideAccess.get(side, site);
    long[] set = sets.get(location);
    if (set == null) { // lost with a lock whose holder died
      set = new long[2];
    }
    // A write that is ordered after this read is also ordered after the reads that precede it.
    for (int i = 0; i < set.length; i++) {
      if (set[i] != Epoch.NONE && t.knows(set[i])) {
        set[i] = Epoch.NONE;
      }
    }
    sets.put(location, ReadSets.add(set, read));
  }

  /** Returns the entries. Some may be {@link Epoch#NONE}. */
  static long[] get(long readWord, long slot, Object side, int site) {
    long[] reads = get(slot, side, site);
    if (!FrozenWord.isFrozen(readWord)) {
      return reads;
    }
    long[] frozen = FrozenReads.readsOf(readWord);
    long[] all = Arrays.copyOf(reads, reads.length + frozen.length);
    System.arraycopy(frozen, 0, all, reads.length, frozen.length);
    return all;
  }

  private static long[] get(long slot, Object side, int site) {
    int location = Slot.ordinal(slot);
    long[] reads =
        side instanceof TableShadow shadow
            ? shadow.makeReadPlanes().words(location)
            : SideAccess.get(side, site).get(location);
    return reads == null ? NO_READS : reads;
  }

  /** Drops the vector. Planes keep their entries, which are all real reads. */
  static void clear(long readWord, long slot, Object side, int site) {
    if (FrozenWord.isFrozen(readWord)) {
      FrozenReads.onWrite(readWord);
    }
    if (!(side instanceof TableShadow)) {
      SideAccess.get(side, site).put(Slot.ordinal(slot), null);
    }
  }
}
