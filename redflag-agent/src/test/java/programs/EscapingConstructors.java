package programs;

import java.io.InputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/** Each final field is read by another thread. Those whose names start with "racy" race. */
public final class EscapingConstructors {
  static final ExecutorService POOL = Executors.newSingleThreadExecutor();
  static Synchronizes published;
  static volatile boolean logged;

  /** Forces an order without a happens-before edge. */
  static final class Gate {
    private final AtomicBoolean open = new AtomicBoolean();

    void open() {
      open.setOpaque(true);
    }

    void pass() {
      while (!open.getOpaque()) {
        Thread.yield();
      }
    }
  }

  static final class Submits implements Runnable {
    final int early;
    final long racyAfterSubmit;

    Submits(Executor pool) {
      early = 1;
      pool.execute(this);
      racyAfterSubmit = 2;
    }

    @Override
    public void run() {
      use(early + racyAfterSubmit);
    }
  }

  static final class ReadFirst {
    final String racyBeforeWrite;

    ReadFirst(Gate read) {
      new Thread(() -> read(read)).start();
      read.pass();
      racyBeforeWrite = "set";
    }

    void read(Gate read) {
      use(racyBeforeWrite);
      read.open();
    }
  }

  abstract static class Registers implements Runnable {
    Registers() {
      register();
    }

    private void register() {
      POOL.execute(this);
    }
  }

  abstract static class Between extends Registers {}

  /** It is transformed before its superclasses are loaded. */
  static final class FirstChild extends Between {
    final Object racyInFirstChild = new Object();

    @Override
    public void run() {
      use(racyInFirstChild);
    }
  }

  static final class SecondChild extends Between {
    final Object racyInSecondChild = new Object();

    @Override
    public void run() {
      use(racyInSecondChild);
    }
  }

  /** It passes itself on, but no other thread sees it before the constructor ends. */
  static final class Frozen {
    final int frozen;

    Frozen() {
      use(this);
      frozen = 1;
    }
  }

  static final class Synchronizes {
    final int doubted;

    Synchronizes() {
      use(this);
      logged = true;
      doubted = 1;
    }
  }

  /** It is defined without a name. */
  public static final class Unnamed implements Runnable {
    int racyInUnnamed;

    @Override
    public void run() {
      racyInUnnamed++;
    }
  }

  static final class Loader extends ClassLoader {
    Runnable create() throws Exception {
      try (InputStream in = getResourceAsStream("programs/EscapingConstructors$Unnamed.class")) {
        byte[] code = in.readAllBytes();
        return (Runnable) defineClass(null, code, 0, code.length).getConstructor().newInstance();
      }
    }
  }

  static void use(Object value) {}

  /** Runs an action while the pool's thread is held, and then lets that thread finish its tasks. */
  static void ahead(Runnable action) throws Exception {
    Gate held = new Gate();
    Gate idle = new Gate();
    POOL.execute(held::pass);
    action.run();
    POOL.execute(idle::open);
    held.open();
    idle.pass();
  }

  public static void main(String[] args) throws Exception {
    ahead(() -> use(new Submits(POOL)));
    use(new ReadFirst(new Gate()));
    ahead(() -> use(new FirstChild()));
    ahead(() -> use(new SecondChild()));
    AtomicReference<Frozen> opaque = new AtomicReference<>();
    ahead(
        () -> {
          POOL.execute(() -> use(opaque.getOpaque().frozen));
          opaque.setOpaque(new Frozen());
        });
    ahead(
        () -> {
          POOL.execute(() -> use(logged ? published.doubted : 0));
          published = new Synchronizes();
        });
    Runnable unnamed = new Loader().create();
    ahead(
        () -> {
          POOL.execute(unnamed);
          unnamed.run();
        });
    POOL.shutdown();
    POOL.awaitTermination(1, TimeUnit.HOURS);
  }
}
