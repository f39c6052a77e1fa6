import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Constructors write fields before {@code super()}, and another thread reads them. */
public class EarlyWrites {
  static final AtomicReference<Base> SLOT = new AtomicReference<>();

  abstract static class Base {
    static final AtomicInteger IDS = new AtomicInteger();

    Base(boolean publishes) {
      IDS.incrementAndGet();
      if (publishes) {
        SLOT.set(this);
      }
    }

    abstract Object read();
  }

  static final class Wide extends Base {
    long total;

    Wide(long total, boolean publishes) {
      this.total = total;
      super(publishes);
    }

    @Override
    Object read() {
      return total;
    }
  }

  static final class Named extends Base {
    String name;

    Named(String name) {
      if (name != null) {
        this.name = name;
      }
      super(false);
    }

    @Override
    Object read() {
      return name;
    }
  }

  public static void main(String[] args) throws Exception {
    Runnable task =
        switch (args[0]) {
          case "wide" -> opaquely(() -> new Wide(5, false));
          case "branch" -> opaquely(() -> new Named("ann"));
          case "unwritten" -> opaquely(() -> new Named(null));
          default -> () -> new Wide(5, true);
        };
    Thread writer = Thread.ofPlatform().start(task);
    while (SLOT.getOpaque() == null) {
      Thread.yield();
    }
    (args[0].equals("published") ? SLOT.get() : SLOT.getOpaque()).read();
    writer.join();
  }

  static Runnable opaquely(Supplier<Base> constructor) {
    return () -> SLOT.setOpaque(constructor.get());
  }
}
