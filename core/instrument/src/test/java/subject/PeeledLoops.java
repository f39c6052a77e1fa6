package subject;

import dev.redflag.instrument.testing.Expect;

/** Loops under a detector for which every array is one location. */
class PeeledLoops {
  private static final int[] TARGET = new int[6];
  private static final int[] INDEXES = {4, 1, 5};
  private static final int[] SOMETIMES = new int[6];
  private static final int[] OVERRUN = new int[3];
  private static final int[] UNUSED = new int[3];
  private static final int[] PAIR = new int[2];
  private static final int[][] ROWS = {new int[1], new int[1]};

  private PeeledLoops() {}

  @Expect({"read [0]", "write [4]"})
  static void scatteredIndexes() {
    int[] a = TARGET;
    int[] indexes = INDEXES;
    for (int i = 0; i < 3; i++) {
      a[indexes[i]] = i + 1;
    }
  }

  /** The first iteration does not make the access, so it cannot stand for the others. */
  @Expect({"read [0]", "write [1]", "write [2]"})
  static void conditionalAccess() {
    int[] a = SOMETIMES;
    int[] indexes = INDEXES;
    for (int i = 0; i < 3; i++) {
      if (indexes[i] != 4) {
        a[i] = 1;
      }
    }
  }

  @Expect({"read [0]", "write [0]", "write [0]"})
  static void arrayThatChanges() {
    int[][] rows = ROWS;
    for (int i = 0; i < 2; i++) {
      rows[i][0] = 1;
    }
  }

  @Expect({})
  static void noIteration() {
    int[] a = UNUSED;
    for (int i = 0; i < a.length - 3; i++) {
      a[i] = 1;
    }
  }

  /** The handler covers the copy, which has the lines of the original. */
  @Expect({"read [0]", "write [0]", "read [0]"})
  static void failureInALaterIteration() {
    int[] a = OVERRUN;
    int i = 0;
    int line = new Throwable().getStackTrace()[0].getLineNumber();
    try {
      for (; i < 9; i++) {
        a[i] = 1;
      }
      require(false);
    } catch (ArrayIndexOutOfBoundsException e) {
      require(i == 3 && e.getStackTrace()[0].getLineNumber() == line + 3);
    }
  }

  @Expect({"read [0]", "write [1]"})
  static void aReadIsCheckedAlthoughAWriteFollows() {
    int[] a = PAIR;
    a[1] = a[0];
    a[0] = a[1];
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new AssertionError();
    }
  }
}
