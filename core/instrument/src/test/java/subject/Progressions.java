package subject;

import dev.redflag.instrument.testing.Expect;

/** Loops that track the indexes of their accesses, and check them together. */
class Progressions {
  private static final int[] STRIDED = new int[6];
  private static final int[] DESCENDING = new int[6];
  private static final int[] SHIFTED = new int[6];
  private static final int[] GAPS = new int[10];
  private static final int[] SCATTERED = new int[10];
  private static final int[] OVERRUN = new int[5];
  private static final int[] UNDERRUN = new int[5];
  private static final int[] SOUGHT = {0, 0, 7, 0, 0};
  private static final int[] DIVIDED = {1, 0, 0, 0, 1};
  private static final long[] WIDE = new long[4];
  private static final Object[] NAMES = new String[6];
  private static final int[][] ROWS = {new int[4], new int[4]};

  private Progressions() {}

  /** The write is ahead of the read, so it reaches each element first. */
  @Expect({"write [1]", "write [3]", "write [5]", "read [0]", "read [2]", "read [4]"})
  static void stride() {
    int[] a = STRIDED;
    for (int i = 0; i < 6; i = i + 2) {
      a[i + 1] = a[i];
    }
  }

  @Expect({"read [1]", "read [4]", "write [2]", "write [5]"})
  static void descendingStride() {
    int[] a = DESCENDING;
    for (int i = 5; i > 0; i -= 3) {
      a[i] = a[i - 1];
    }
  }

  @Expect({"read [3]", "read [4]", "write [0]", "write [1]"})
  static void variableOffsets() {
    int[] a = SHIFTED;
    int from = a.length / 2;
    int to = from - 3;
    for (int i = 0; i < 2; i++) {
      a[to + i] = a[i + from];
    }
  }

  @Expect({"write [0]", "write [2]", "write [6]", "write [8]"})
  static void skippedIteration() {
    int[] a = GAPS;
    for (int i = 0; i < 10; i += 2) {
      if (i != 4) {
        a[i] = 1;
      }
    }
  }

  @Expect({"write [0]", "write [2]", "write [6]"})
  static void offsetThatChanges() {
    int[] a = SCATTERED;
    for (int i = 0; i < 3; i++) {
      a[i + i * i] = 1;
    }
  }

  @Expect({"write [1]", "write [3]"})
  static void pastTheEnd() {
    int[] a = OVERRUN;
    try {
      for (int i = 1; i < 9; i += 2) {
        a[i] = 1;
      }
    } catch (ArrayIndexOutOfBoundsException expected) {
      // The elements before the end were written.
    }
  }

  @Expect({"write [1]", "write [3]"})
  static void pastTheStart() {
    int[] a = UNDERRUN;
    try {
      for (int i = 3; i > -9; i -= 2) {
        a[i] = 1;
      }
    } catch (ArrayIndexOutOfBoundsException expected) {
      // The elements after the start were written.
    }
  }

  @Expect({"read [0]", "read [2]"})
  static int returnsEarly() {
    int[] a = SOUGHT;
    for (int i = 0; i < 5; i += 2) {
      if (a[i] == 7) {
        return i;
      }
    }
    return -1;
  }

  @Expect({"write [1]", "read [0]", "read [2]"})
  static void failsBetweenTwoAccesses() {
    int[] a = DIVIDED;
    try {
      for (int i = 0; i < 4; i += 2) {
        a[i + 1] = 1 / a[i];
      }
    } catch (ArithmeticException expected) {
      // The second write does not happen.
    }
  }

  @Expect({"write [0]", "write [2]"})
  static void wideValues() {
    long[] a = WIDE;
    for (int i = 0; i < 4; i += 2) {
      a[i] = i;
    }
  }

  @Expect({"write [0]"})
  static void storeOfAWrongType() {
    Object[] a = NAMES;
    Object wrong = ROWS;
    try {
      for (int i = 0; i < 6; i += 2) {
        a[i] = i == 0 ? "first" : wrong;
      }
    } catch (ArrayStoreException expected) {
      // A store that fails writes nothing.
    }
  }

  @Expect({"read [0]", "write [0]", "read [1]", "write [2]"})
  static void eachEntryStartsAnew() {
    for (int row = 0; row < 2; row++) {
      int[] a = ROWS[row];
      for (int i = 2 * row; i <= 2 * row; i += 2) {
        a[i] = 1;
      }
    }
  }
}
