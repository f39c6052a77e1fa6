package dev.redflag.runtime.shadow;

/**
 * What a thread has accessed of arrays, element after element, in a stretch of code that cannot
 * synchronize, and has not entered yet. Owned by one thread. It keeps arrays alive no longer than
 * the stretch lasts.
 *
 * <p>A range begins where an element is accessed whose neighbour was the last one of its array
 * before; it grows as long as the next neighbours are accessed once each, by sites that take turns
 * (see {@code SitePatterns}).
 */
public final class Footprints {
  /** After how many elements the sites come again by which a range is accessed. */
  public static final int PERIOD = 8;

  /** Ranges of reads, and as many of writes. */
  private static final int RANGES = 4;

  /** Elements of an array that were accessed, and are not entered yet. */
  public static final class Range {
    private Object array;
    private int from;
    private int to;
    private final int[] sites = new int[PERIOD];

    /** The first element. */
    public int from() {
      return from;
    }

    /** The element after the last. */
    public int to() {
      return to;
    }

    /** The site of each index modulo {@link #PERIOD}; of those that there are. */
    public int[] sites() {
      return sites;
    }

    /** Takes the range out; its array, or null where there is none. */
    public Object take() {
      Object taken = array;
      array = null;
      return taken;
    }

    private boolean isAt(Object of, int index) {
      return array == of && index >= from - 1 && index <= to;
    }

    /** Adds an element, if it is a neighbour, and its site is the one whose turn it is. */
    public boolean add(int index, int site) {
      int i = index & PERIOD - 1;
      boolean isNeighbour = index == to || index == from - 1;
      if (!isNeighbour || to - from >= PERIOD && sites[i] != site) {
        return false;
      }
      sites[i] = site;
      if (index == to) {
        to++;
      } else {
        from--;
      }
      return true;
    }

    /** Begins a range of one element; there must be none. */
    public void begin(Object of, int index, int site) {
      array = of;
      from = index;
      to = index + 1;
      sites[index & PERIOD - 1] = site;
    }
  }

  /** Written by all threads; a lost count of two at once does not matter. */
  private static volatile long dropped;

  private final Range[] ranges = new Range[RANGES << 1];

  private Object lastRead;
  private int lastReadIndex;
  private Object lastWritten;
  private int lastWrittenIndex;

  /** Whose turn it is to make room. */
  private int next;

  /**
   * Whether a stretch is under way: its one element is not 0 then. The woven code has it too, and
   * ends the stretch by it where the stack has no room for a call.
   */
  private final int[] open = {0};

  /** Whether any range may be there. */
  private boolean filled;

  /** What the thread's epoch and clock were when the stretch began. */
  private long epoch;

  private Object clock;

  public Footprints() {
    for (int i = 0; i < ranges.length; i++) {
      ranges[i] = new Range();
    }
  }

  /**
   * A stretch begins. None is under way, unless its end was lost: what that one has left was
   * accessed before whatever the thread may have synchronized with since, and is dropped.
   *
   * @param presentClock null where nothing is to be put off
   * @return what ends the stretch where its element is set to 0
   */
  public int[] begin(long presentEpoch, Object presentClock) {
    drop();
    epoch = presentEpoch;
    clock = presentClock;
    open[0] = presentClock == null ? 0 : 1;
    return open;
  }

  /** A stretch ends, if one is under way; whether it may have left ranges. */
  public boolean end() {
    boolean left = open[0] != 0 && filled;
    open[0] = 0;
    lastRead = null;
    lastWritten = null;
    return left;
  }

  /** Whether the thread is in a stretch. */
  public boolean isOpen() {
    return open[0] != 0;
  }

  /**
   * Whether the thread has not synchronized since the stretch began, which it does only where that
   * is none, or the end of one was lost, since the stack overflowed there.
   */
  public boolean isOf(long presentEpoch, Object presentClock) {
    return epoch == presentEpoch && clock == presentClock;
  }

  /** Forgets all, and that a stretch is under way. */
  public void drop() {
    open[0] = 0;
    lastRead = null;
    lastWritten = null;
    if (filled) {
      for (Range range : ranges) {
        if (range.take() != null) {
          dropped += range.to - range.from;
        }
      }
      filled = false;
    }
  }

  /** How many accesses were put off and never checked, in this JVM. */
  public static long dropped() {
    return dropped;
  }

  /** All ranges are about to be taken out: there is none from then on. */
  public void empty() {
    filled = false;
  }

  /** How many ranges there may be. */
  public int size() {
    return ranges.length;
  }

  /** The range of this number: the first half are reads. */
  public Range range(int number) {
    return ranges[number];
  }

  /** Whether the range of this number is one of writes. */
  public boolean isWritten(int number) {
    return number >= RANGES;
  }

  /** The number of the range that has an element or a neighbour of it; -1 for none. */
  public int find(Object array, int index, boolean write) {
    int first = write ? RANGES : 0;
    for (int i = first; i < first + RANGES; i++) {
      if (ranges[i].isAt(array, index)) {
        return i;
      }
    }
    return -1;
  }

  /** Notes an access; whether the one before, of reads or of writes, was of a neighbour. */
  public boolean follows(Object array, int index, boolean write) {
    Object last = write ? lastWritten : lastRead;
    int lastIndex = write ? lastWrittenIndex : lastReadIndex;
    if (write) {
      lastWritten = array;
      lastWrittenIndex = index;
    } else {
      lastRead = array;
      lastReadIndex = index;
    }
    return last == array && (index == lastIndex + 1 || index == lastIndex - 1);
  }

  /** The number of a range that may be used for another: the caller takes it out first. */
  public int room(boolean write) {
    filled = true;
    int first = write ? RANGES : 0;
    for (int i = first; i < first + RANGES; i++) {
      if (ranges[i].array == null) {
        return i;
      }
    }
    next = next + 1 & RANGES - 1;
    return first + next;
  }
}
