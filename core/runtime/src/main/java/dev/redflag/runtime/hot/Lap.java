package dev.redflag.runtime.hot;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.IdentityEntry;
import dev.redflag.runtime.shadow.PackedWords;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * The objects that got their cells during one use of a {@link CellBlock}, in the order of their
 * numbers. An object stays until it is dead or has a table entry.
 *
 * <p>The thread that has the block open adds objects without a lock. Everything else needs the lock
 * of the block.
 */
final class Lap {
  /** A lap that has survived often is swept only once in two to this power of sweeps. */
  private static final int MAX_AGE = 4;

  /** The bytes of an entry and of its places in the arrays. */
  private static final int ENTRY_BYTES = 48;

  private static final class Entry extends IdentityEntry {
    Entry(Object object) {
      super(object, 0);
    }
  }

  /** The number of the block's first cell in this lap. */
  final long start;

  /** The position of each object's head in the block. */
  private char[] heads;

  /** Null for an object that has a table entry. */
  private @Nullable Entry[] entries;

  /** The {@link PackedWords} of the objects, or null until the cells are reused. */
  private byte @Nullable [] packed;

  /** The position of each object's packed words, and then their end. */
  private int[] positions = {};

  private int count;
  private int age;

  Lap(long start, int capacity) {
    this.start = start;
    this.heads = new char[capacity];
    this.entries = new Entry[capacity];
  }

  int size() {
    return count;
  }

  /** Returns roughly the bytes that this lap holds. */
  long weight() {
    return (count + 2L) * ENTRY_BYTES + (packed == null ? 0 : packed.length);
  }

  /** Adds an object. The change of its header then publishes that. */
  @ForceInline
  void add(Object object, long number) {
    int i = count;
    if (i == heads.length) {
      grow();
    }
    entries[i] = new Entry(object);
    heads[i] = (char) (number - start);
    Memory.U.storeFence();
    count = i + 1;
  }

  @DontInline
  private void grow() {
    char[] moreHeads = Arrays.copyOf(heads, 2 * count);
    @Nullable Entry[] moreEntries = Arrays.copyOf(entries, 2 * count);
    Memory.U.storeFence();
    heads = moreHeads;
    entries = moreEntries;
  }

  /**
   * Copies an object's words from its cells or their packed form. Returns false if it is not here.
   */
  boolean tryPromote(Object object, long number, long[] words) {
    int size = count;
    Memory.U.loadFence();
    int i = Arrays.binarySearch(heads, 0, size, (char) (number - start));
    Entry entry = i < 0 ? null : entries[i];
    if (entry == null || !entry.isFor(object)) {
      return false;
    }
    if (packed != null) {
      PackedWords.unpack(packed, positions[i], words);
    } else {
      markMoved(i);
      Memory.U.fullFence();
      CellRing.copy(head(i), words);
    }
    entries[i] = null;
    return true;
  }

  /**
   * Takes the words of all objects out of their cells, unless that has been done. Returns their
   * bytes.
   */
  long pack(PackedWords packer) {
    if (packed != null) {
      return 0;
    }
    int[] starts = new int[count + 1];
    for (int i = 0; i < count; i++) {
      markMoved(i);
    }
    Memory.U.fullFence();
    packer.clear();
    for (int i = 0; i < count; i++) {
      if (entries[i] != null) {
        CellRing.pack(head(i), packer);
        HotCounts.PACKED.add();
      }
      starts[i + 1] = packer.size();
    }
    positions = starts;
    packed = packer.toArray();
    return packer.size();
  }

  private long head(int i) {
    return CellRing.address(start + heads[i]);
  }

  /** A fence must follow, so that the owner notices if it stores a word too late. */
  private void markMoved(int i) {
    Memory.U.putLong(head(i), Memory.U.getLong(head(i)) | CellRing.MOVED);
  }

  /**
   * Returns a lap without the dead objects, which may be this one.
   *
   * @param sweep the number of sweeps so far, or 0 to sweep a lap of any age
   */
  Lap swept(int sweep) {
    if ((sweep & ((1 << age) - 1)) != 0) {
      return this;
    }
    age = Math.min(MAX_AGE, age + 1);
    int alive = 0;
    for (int i = 0; i < count; i++) {
      Entry entry = entries[i];
      if (entry != null && entry.refersTo(null)) {
        entries[i] = null;
      } else if (entry != null) {
        alive++;
      }
    }
    return 2 * alive > count ? this : compacted(alive);
  }

  private Lap compacted(int alive) {
    Lap kept = new Lap(start, alive);
    kept.age = age;
    byte[] records = alive == 0 ? null : packed;
    PackedWords packer = new PackedWords();
    kept.positions = new int[records == null ? 0 : alive + 1];
    for (int i = 0; kept.count < alive; i++) {
      if (entries[i] != null) {
        if (records != null) {
          packer.add(records, positions[i], positions[i + 1]);
          kept.positions[kept.count + 1] = packer.size();
        }
        kept.heads[kept.count] = heads[i];
        kept.entries[kept.count++] = entries[i];
      }
    }
    kept.packed = packed == null ? null : packer.toArray();
    return kept;
  }
}
