package programs;

/** Fills many small arrays that stay alive, and prints the bytes that each occupies. */
public final class ShadowFree {
  private static final int ARRAYS = 100_000;

  private ShadowFree() {}

  /** With the argument "threads", a second thread runs meanwhile. */
  public static void main(String[] args) {
    if (args[0].equals("threads")) {
      Thread other =
          new Thread(
              () -> {
                while (true) {
                  Thread.onSpinWait();
                }
              });
      other.setDaemon(true);
      other.start();
    }
    int[][] arrays = new int[ARRAYS][];
    long before = usedMemory();
    for (int i = 0; i < ARRAYS; i++) {
      int[] array = new int[4];
      array[i & 3] = i;
      arrays[i] = array;
    }
    System.out.println((usedMemory() - before) / arrays.length);
    System.out.println(arrays[1][1]);
  }

  private static long usedMemory() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }
}
