import java.io.File;
import java.nio.file.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;

/** Programs whose failures need more than a list of switches. The argument selects one. */
public class Stories {
  enum State {
    OPEN,
    CLOSED;

    @Override
    public String toString() {
      throw new IllegalStateException("a story must not call the program");
    }
  }

  static volatile State state = State.OPEN;
  static volatile long total;
  static final ConcurrentMap<String, String> OWNERS = new ConcurrentHashMap<>();
  static final ReentrantLock LEDGER = new ReentrantLock();

  public static void main(String[] args) throws Exception {
    switch (args[0]) {
      case "values" -> values();
      case "deadlock" -> deadlock();
      case "bystander" -> bystander();
      case "timeout" -> timeout();
      case "probe" -> probe();
      case "logged" -> logged();
      default -> lockstep();
    }
  }

  static Thread start(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.start();
    return thread;
  }

  static void values() throws Exception {
    Thread other = start("other", () -> OWNERS.put("seat", "Ada"));
    if (state == State.OPEN && !OWNERS.containsKey("seat")) {
      total += 7;
      if (OWNERS.get("seat") != null) throw new AssertionError("taken");
    }
    other.join();
  }

  static void deadlock() throws Exception {
    Thread other = start("other", Stories::audit);
    book();
    other.join();
  }

  static synchronized void book() {
    lockLedger();
  }

  static void lockLedger() {
    LEDGER.lock();
    LEDGER.unlock();
  }

  static void audit() {
    LEDGER.lock();
    try {
      book();
    } finally {
      LEDGER.unlock();
    }
  }

  /** The thread that deletes the file neither fails nor takes part in the last switch. */
  static void bystander() throws Exception {
    File table = Files.createTempFile(Path.of("."), "table", ".sst").toFile();
    AtomicInteger noise = new AtomicInteger();
    AtomicBoolean obsolete = new AtomicBoolean();
    start("cleaner", () -> table.delete()).join();
    for (int i = 0; i < 20; i++) noise.incrementAndGet();
    Thread compactor = start("compactor", () -> obsolete.set(true));
    if (!obsolete.get() && obsolete.get()) Files.readAllBytes(table.toPath());
    compactor.join();
  }

  /** Two tasks wait for each other, and only a timeout ends the wait for both. */
  static void timeout() throws Exception {
    CompletableFuture<Integer> price = new CompletableFuture<>(), tax = new CompletableFuture<>();
    start("pricing", () -> price.complete(tax.join()));
    start("taxing", () -> tax.complete(price.join()));
    price.get(5, TimeUnit.SECONDS);
  }

  /** A timeout is expected, and has nothing to do with the failure. */
  static void probe() throws Exception {
    CompletableFuture<Integer> go = new CompletableFuture<>();
    Thread other = start("other", go::join);
    other.join(50);
    go.complete(1);
    other.join();
    throw new AssertionError("unrelated");
  }

  /** A listener hangs inside a dispatcher that logs whatever it throws. */
  static void logged() throws Exception {
    System.err.println("dispatching");
    start(
            "dispatcher",
            () -> {
              try {
                new CountDownLatch(1).await();
              } catch (Throwable t) {
                t.printStackTrace();
                java.util.logging.Logger.getLogger("events").severe("listener failed: " + t);
              }
            })
        .join();
  }

  /** The failure needs five preemptions. */
  static void lockstep() throws Exception {
    AtomicInteger n = new AtomicInteger();
    Thread other =
        start(
            "other",
            () -> {
              for (int i = 1; i <= 3; i++) n.set(i);
            });
    if (n.get() == 0 && n.get() == 1 && n.get() == 2 && n.get() == 3) throw new AssertionError();
    other.join();
  }
}
