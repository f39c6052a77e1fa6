import helpers.Helpers;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The library makes both accesses of each race. The project shares the object. */
public class Sharer {
  static final List<String> NAMES = new ArrayList<>();
  static final List<String> TAGS = new ArrayList<>();
  static final StringBuilder LINE = new StringBuilder();
  static final long[] SUMS = {1};
  static final short[] CODES = {0};
  static final int[] SIGNS = {1, 2, 3};
  static final byte[] BYTES = new byte[2];
  static final StringBuilder PAGE = new StringBuilder();
  static final Helpers.Meter RESET = new Helpers.Meter();
  static final Helpers.Printer PRINTER = new Helpers.Printer();

  public static class Order {
    public final List<String> items = new ArrayList<>(List.of("tea"));
  }

  static final Order ORDER = new Order();

  public static void main(String[] args) throws InterruptedException {
    twice(() -> Helpers.addTo(NAMES, "ann"));
    twice(() -> Helpers.addEach(TAGS, List.of("new")));
    twice(() -> Helpers.appendEach(LINE, List.of("word")));
    twice(() -> Helpers.clear(SUMS));
    twice(() -> Helpers.copyInto(CODES));
    twice(() -> Helpers.negate(SIGNS));
    twice(() -> PRINTER.print("text", PAGE));
    twice(() -> PRINTER.printField(ORDER, "items"));
    twice(() -> Helpers.reset(RESET));
    twice(() -> Helpers.readInto(new ByteArrayInputStream(new byte[2]), BYTES));
  }

  /** The library's thread-safe object holds the racing ones. */
  public static class OfLibrary {
    public static void main(String[] args) throws InterruptedException {
      twice(() -> PRINTER.countPage());
      twice(() -> PRINTER.remember("text"));
    }
  }

  /** A thread-safe object of the library holds the project's list. */
  public static class Wrapped {
    public static void main(String[] args) throws InterruptedException {
      Helpers.Updater updater = new Helpers.Updater().of(new ArrayList<String>());
      updater.add("ann");
      twice(() -> updater.add("ann"));
    }
  }

  public static class Cached {
    public static void main(String[] args) throws InterruptedException {
      Helpers.Zone zone = new Helpers.Zone();
      twice(() -> zone.offset());
    }
  }

  /** No frame of the project is on either stack. */
  public static class Tasks {
    public static void main(String[] args) throws InterruptedException {
      Helpers.Meter meter = new Helpers.Meter();
      Thread one = new Thread(meter::tick);
      Thread two = new Thread(meter::tick);
      one.start();
      two.start();
      one.join();
      two.join();
    }
  }

  /** Each thread first runs the library's lines on objects of its own. */
  public static class Busy {
    static final Helpers.Log SHARED = new Helpers.Log();
    static final Helpers.Log LAST = new Helpers.Log();

    static void useOwn() {
      for (int i = 0; i < 100; i++) {
        new Helpers.Log().add("own");
        new Helpers.Log().replace("own");
      }
    }

    public static void main(String[] args) throws InterruptedException {
      twice(
          () -> {
            useOwn();
            SHARED.add("shared");
            LAST.replace("shared");
          });
    }
  }

  /** An opaque flag keeps the runs from overlapping, but does not order them. */
  static void twice(Runnable task) throws InterruptedException {
    AtomicBoolean isDone = new AtomicBoolean();
    Thread first =
        new Thread(
            () -> {
              task.run();
              isDone.setOpaque(true);
            });
    first.start();
    while (!isDone.getOpaque()) {
      Thread.yield();
    }
    task.run();
    first.join();
  }
}
