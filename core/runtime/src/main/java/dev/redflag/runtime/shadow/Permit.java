package dev.redflag.runtime.shadow;

import dev.redflag.runtime.memory.Memory;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/**
 * Lets one thread record its accesses to a chunk without a check. An exclusive permit leads to the
 * chunk's own words. A read permit leads to the thread's {@link ReadPlane}.
 *
 * <p>Another thread revokes it by replacing the arrays with empty ones, which no index fits.
 */
@NullMarked
public final class Permit {
  private static final long[] REVOKED = {};

  /** Permits nothing. */
  public static final Permit NONE = new Permit(0, REVOKED, false);

  /** The header of the chunk's object when the holder last saw it. Only the holder uses it. */
  public long header;

  private final int first;

  /** 1 if reads and writes have alternating words, and 0 in a plane of reads. */
  private final int interleaved;

  private long[] reads;
  private long[] writes;

  /**
   * Creates a permit for the chunk of a location.
   *
   * @param words the chunk's words if the permit is exclusive, or else the thread's plane
   */
  public Permit(int location, long[] words, boolean isExclusive) {
    first = location & -TableShadow.CHUNK;
    interleaved = isExclusive ? 1 : 0;
    reads = words;
    writes = isExclusive ? words : REVOKED;
  }

  /** Stores the word of an access, if this permit covers it. */
  @ForceInline
  public boolean tryStore(int location, long word, boolean write) {
    long[] words = write ? writes : reads;
    long within = (location - first) & 0xFFFF_FFFFL;
    long i = write ? within << 1 : (within << interleaved) + interleaved;
    if (i >= words.length) {
      return false;
    }
    Memory.U.putLong(words, Memory.LONGS + (i << 3), word);
    return true;
  }

  /**
   * Stores one word for the locations {@code from}, {@code from + stride} and so on before {@code
   * to}, which lie in this permit's chunk.
   */
  @ForceInline
  public boolean tryFill(int from, int to, int stride, long word, boolean write) {
    long[] words = write ? writes : reads;
    int shift = interleaved;
    int offset = write ? 0 : shift;
    int last = ((to - 1 - first) << shift) + offset;
    if (from < first || to - first > TableShadow.CHUNK || last >= words.length) {
      return false;
    }
    for (int i = ((from - first) << shift) + offset; i <= last; i += stride << shift) {
      words[i] = word;
    }
    return true;
  }

  /** Returns the last read that this permit has recorded of a location, or 0. */
  public long lastRead(int location) {
    long[] words = reads;
    int i = ((location - first) << interleaved) + interleaved;
    return i >= 0 && i < words.length ? words[i] : 0;
  }

  /** Returns true if this permit covers some accesses of a kind. */
  public boolean covers(boolean write) {
    return (write ? writes : reads).length > 0;
  }

  void revoke() {
    reads = REVOKED;
    writes = REVOKED;
  }
}
