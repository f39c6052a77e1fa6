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

  /** It has no data race, but may sell its last seat twice. */
  public static final class Seats {
    private final java.util.concurrent.atomic.AtomicInteger free =
        new java.util.concurrent.atomic.AtomicInteger(1);

    public void sell() {
      if (free.get() > 0) {
        free.decrementAndGet();
      }
    }

    public int left() {
      return free.get();
    }
  }

  /** Calls back while it holds the lock of a key's stripe. */
  public static final class Stripes {
    private final Object[] locks = {new Object(), new Object()};

    public void with(int key, Runnable callback) {
      synchronized (locks[key]) {
        callback.run();
      }
    }
  }

  /** Keeps a date format that its users never see. */
  public static final class Style {
    private final java.text.SimpleDateFormat dates = new java.text.SimpleDateFormat("yyyy");

    java.text.SimpleDateFormat dates() {
      return dates;
    }
  }

  public static String footer(Style style) {
    return style.dates().format(new java.util.Date(0));
  }

  public static void stamp(StringBuilder page) {
    page.append("(c)");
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
