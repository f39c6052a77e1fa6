package library;

/**
 * Three classes with the same race, whose code says different things about sharing, and a table.
 */
public final class Library {
  public @interface NotThreadSafe {}

  public @interface Component {}

  @NotThreadSafe
  public static final class Declared implements Runnable {
    private int calls;

    @Override
    public void run() {
      calls++;
    }
  }

  public static final class Silent implements Runnable {
    private int calls;

    @Override
    public void run() {
      calls++;
    }
  }

  /** Its fields form one structure. */
  public static final class Table {
    private String[] keys = new String[1];
    private int size;

    public void add(String key) {
      if (keys.length == size) {
        keys = java.util.Arrays.copyOf(keys, 2 * size);
      }
      keys[size++] = key;
    }
  }

  @Component
  public static final class Service implements Runnable {
    private int calls;

    @Override
    public void run() {
      calls++;
    }
  }
}
