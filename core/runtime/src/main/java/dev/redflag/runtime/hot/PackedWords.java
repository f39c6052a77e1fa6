package dev.redflag.runtime.hot;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import java.util.Arrays;

/**
 * Packs the cells of an object into runs of three numbers: the location after the run, its write
 * word and its read word. Objects that one loop has used in one epoch have equal runs, and share
 * one array. Not safe for use by several threads.
 */
final class PackedWords {

  private static final int RUN = 3;

  private final long[][] recent = new long[64][];
  private long[] buffer = new long[16 * RUN];

  /** The bytes of the arrays that this object has created. */
  long bytes;

  /** Returns the runs of the cells after a head. */
  long[] pack(long head) {
    int length = (int) Memory.U.getLong(head + Long.BYTES);
    long[] runs = buffer;
    int owner = CellRing.owner(Memory.U.getLong(head));
    int size = 0;
    long hash = length;
    for (int i = 1; i <= length; i++) {
      long cell = head + (long) i * CellRing.CELL_BYTES;
      long write = wordAt(cell, owner);
      long read = wordAt(cell + Long.BYTES, owner);
      if (size == 0 || write != runs[size - 2] || read != runs[size - 1]) {
        if (size == runs.length) {
          runs = Arrays.copyOf(runs, 2 * size);
          buffer = runs;
        }
        size += RUN;
        runs[size - 2] = write;
        runs[size - 1] = read;
        hash = (hash + write + 31 * read + i) * 0x9E3779B97F4A7C15L;
      }
      runs[size - RUN] = i;
    }
    int slot = (int) (hash >>> 58);
    long[] known = recent[slot];
    if (known == null || !equalsBuffer(known, size)) {
      known = Arrays.copyOf(runs, size);
      recent[slot] = known;
      bytes += (2L + size) * Long.BYTES;
    }
    return known;
  }

  private boolean equalsBuffer(long[] known, int size) {
    int i = 0;
    while (known.length == size && i < size && known[i] == buffer[i]) {
      i++;
    }
    return i == size;
  }

  /** Fills the words of a table entry from runs. */
  static void unpack(long[] runs, long[] words) {
    int i = 0;
    for (int run = 0; run < runs.length; run += RUN) {
      for (; i < 2 * runs[run]; i += 2) {
        words[i] = runs[run + 1];
        words[i + 1] = runs[run + 2];
      }
    }
  }

  /** Fills the words of a table entry from the cells after a head. */
  static void copy(long head, long[] words) {
    int owner = CellRing.owner(Memory.U.getLong(head));
    for (int i = 0; i < words.length; i++) {
      words[i] = wordAt(head + CellRing.CELL_BYTES + (long) i * Long.BYTES, owner);
    }
  }

  /** A delayed thread can fill an empty word of the object that has taken over its cells. */
  private static long wordAt(long address, int owner) {
    long word = Memory.U.getLong(address);
    return Epoch.thread(word) == owner ? word : Epoch.NONE;
  }
}
