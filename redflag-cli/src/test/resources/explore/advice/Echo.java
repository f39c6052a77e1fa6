/** Main code that keeps the value of one call in shared state, and its repairs. */
public class Echo {
  public @interface Component {}

  @Component
  public static class Bean {
    private int value;

    public int of(int given) {
      value = given;
      return value;
    }
  }

  private static final int[] BUFFER = new int[1];
  private static int value;

  public static int ofVariable(int given) {
    value = given;
    return value;
  }

  public static int ofVariableLocally(int given) {
    int value = given;
    return value;
  }

  public static int ofObject(int given) {
    BUFFER[0] = given;
    return BUFFER[0];
  }

  public static int ofObjectLocally(int given) {
    int[] buffer = new int[1];
    buffer[0] = given;
    return buffer[0];
  }
}
