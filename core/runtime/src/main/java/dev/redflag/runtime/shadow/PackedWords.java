package dev.redflag.runtime.shadow;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.Memory;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Packs the shadow words that one thread has recorded for an object or a chunk. Not safe for use by
 * several threads.
 *
 * <p>A record is a sequence of variable-length numbers: the thread, the runs of equal write words,
 * and the runs of equal read words. A run is twice its length, plus one if its word is not empty.
 * In that case, the differences of its site and of its clock from those of the last word follow.
 */
@NullMarked
public final class PackedWords {
  private static final int LOCATION_BYTES = 2 * Long.BYTES;

  /** The most bytes of three numbers. */
  private static final int MAX_RUN_BYTES = 12;

  private byte[] bytes;
  private int position;
  private int site;
  private int clock;

  /** Creates an empty buffer. */
  public PackedWords() {
    this(new byte[256], 0);
  }

  private PackedWords(byte[] bytes, int position) {
    this.bytes = bytes;
    this.position = position;
  }

  /** Returns the position at which the next record starts. */
  public int size() {
    return position;
  }

  /** Removes all records. */
  public void clear() {
    position = 0;
  }

  /** Returns a copy of the records. */
  public byte[] toArray() {
    return Arrays.copyOf(bytes, position);
  }

  /**
   * Appends a record. A word that is not of the thread counts as empty.
   *
   * @param base the array with the words, or null if the offset is an address
   * @return false if there was such a word
   */
  public boolean add(@Nullable Object base, long offset, int locations, int thread) {
    reserve(MAX_RUN_BYTES * (2 * locations + 1));
    site = 0;
    clock = 0;
    put(thread);
    boolean hasAllWrites = addRuns(base, offset, locations, thread);
    return addRuns(base, offset + Long.BYTES, locations, thread) && hasAllWrites;
  }

  /** Appends a record that has been packed before. */
  public void add(byte[] records, int from, int to) {
    reserve(to - from);
    System.arraycopy(records, from, bytes, position, to - from);
    position += to - from;
  }

  private void reserve(int more) {
    if (position + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(position + more, 2 * bytes.length));
    }
  }

  private boolean addRuns(@Nullable Object base, long offset, int locations, int thread) {
    boolean isComplete = true;
    long end = offset + (long) locations * LOCATION_BYTES;
    for (long start = offset, next; start < end; start = next) {
      long word = Memory.U.getLong(base, start);
      next = start + LOCATION_BYTES;
      while (next < end && Memory.U.getLong(base, next) == word) {
        next += LOCATION_BYTES;
      }
      boolean isKept = word != Epoch.NONE && Epoch.thread(word) == thread;
      put((int) ((next - start) >>> 3) | (isKept ? 1 : 0));
      if (isKept) {
        putSigned(Epoch.site(word) - site);
        putSigned(Epoch.clock(word) - clock);
        site = Epoch.site(word);
        clock = Epoch.clock(word);
      } else if (word != Epoch.NONE) {
        isComplete = false;
      }
    }
    return isComplete;
  }

  /** Writes the record at a position into empty words, of as many locations as it has. */
  public static void unpack(byte[] records, int position, long[] words) {
    PackedWords in = new PackedWords(records, position);
    int thread = in.get();
    in.readRuns(words, 0, thread);
    in.readRuns(words, 1, thread);
  }

  private void readRuns(long[] words, int first, int thread) {
    for (int i = first; i < words.length; ) {
      int run = get();
      int end = i + (run & ~1);
      if ((run & 1) != 0) {
        site += getSigned();
        clock += getSigned();
        long word = Epoch.at(Epoch.of(thread, clock), site);
        for (; i < end; i += 2) {
          words[i] = word;
        }
      }
      i = end;
    }
  }

  private void putSigned(int value) {
    put((value << 1) ^ (value >> 31));
  }

  private int getSigned() {
    int value = get();
    return (value >>> 1) ^ -(value & 1);
  }

  private void put(int value) {
    int rest = value;
    for (; rest >= 0x80; rest >>>= 7) {
      bytes[position++] = (byte) (rest | 0x80);
    }
    bytes[position++] = (byte) rest;
  }

  private int get() {
    int value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes[position++];
      value |= (next & 0x7F) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }
}
