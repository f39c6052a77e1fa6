import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/** Races whose advice depends on the code around them. The argument selects one. */
public class Causes {
  /** Opaque accesses force an order without a happens-before edge. */
  private static final AtomicBoolean DONE = new AtomicBoolean();

  int weight;
  boolean stopped;
  long degrees = 180;
  List<String> settings;

  public static void main(String[] args) throws InterruptedException {
    switch (args[0]) {
      case "late" -> writeAfterHandOver();
      case "flag" -> signal();
      case "fixture" -> new Causes().shareFixture();
      default -> new Causes().storeThenRead(Long.parseLong(args[0]));
    }
  }

  static void awaitDone() {
    while (!DONE.getOpaque()) {
      Thread.onSpinWait();
    }
  }

  static void writeAfterHandOver() throws InterruptedException {
    BlockingQueue<Causes> belt = new LinkedBlockingQueue<>();
    Thread packer =
        new Thread(
            () -> {
              Causes parcel = new Causes();
              belt.add(parcel);
              parcel.weight = 2;
              DONE.setOpaque(true);
            });
    packer.start();
    awaitDone();
    System.out.println(belt.take().weight);
    packer.join();
  }

  static void signal() throws InterruptedException {
    Causes shared = new Causes();
    Thread worker = new Thread(() -> System.out.println(shared.stopped));
    worker.start();
    shared.stopped = true;
    worker.join();
  }

  void shareFixture() throws InterruptedException {
    Runnable test =
        () -> {
          settings = new ArrayList<>();
          System.out.println(settings != null);
          DONE.setOpaque(true);
        };
    Thread other = new Thread(test);
    other.start();
    awaitDone();
    test.run();
    other.join();
  }

  void storeThenRead(long configured) throws InterruptedException {
    Thread refresher =
        new Thread(
            () -> {
              degrees = configured;
              DONE.setOpaque(true);
            });
    refresher.start();
    awaitDone();
    System.out.println(degrees);
    refresher.join();
  }
}
