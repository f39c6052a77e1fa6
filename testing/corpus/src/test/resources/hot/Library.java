package hot;

/** A dependency whose sites become hot. */
public class Library {
  private int value;

  public void set() {
    value = 1;
  }

  public int get() {
    return value;
  }

  public static void put(int[] values, int at) {
    values[at] = 1;
  }
}
