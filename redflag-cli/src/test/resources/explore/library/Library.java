package library;

/** Three classes with the same race, whose code says different things about sharing them. */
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

  @Component
  public static final class Service implements Runnable {
    private int calls;

    @Override
    public void run() {
      calls++;
    }
  }
}
