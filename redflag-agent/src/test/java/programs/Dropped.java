package programs;

import java.lang.ref.WeakReference;

/** Prints whether an array is collected that a turn of a loop has written, read and dropped. */
public class Dropped {
  public static void main(String[] args) {
    for (int turn = 0; turn < 2; turn++) {
      Object[] array = new Object[2];
      array[0] = array[1];
      WeakReference<Object> weak = new WeakReference<>(array);
      array = null;
      System.gc();
      System.out.println(weak.get() == null);
    }
  }
}
