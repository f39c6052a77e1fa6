import static org.junit.jupiter.api.Assertions.*;

import dev.redflag.junit.Explore;
import java.lang.reflect.Modifier;
import java.net.*;
import java.nio.file.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import org.junit.jupiter.api.*;

/** Test classes for the guarantees of exploration in a worker JVM. */
class Samples {
  static void twice(Runnable work) throws Exception {
    Thread other = new Thread(work, "other");
    other.start();
    work.run();
    other.join();
  }

  static boolean isInWorker() {
    return System.getProperty("java.io.tmpdir").contains("redflag-worker");
  }

  static class Noisy {
    @Explore
    void passes() throws Exception {
      AtomicInteger n = new AtomicInteger();
      twice(n::incrementAndGet);
      System.out.println("NOISE of the passing test");
    }

    @Explore
    void fails() throws Exception {
      AtomicInteger n = new AtomicInteger();
      twice(() -> n.set(n.get() + 1));
      System.out.println("NOISE with a count of " + n);
      assertEquals(2, n.get());
    }

    @Test
    synchronized void seesItsOwnClass() throws Exception {
      assertTrue(
          Modifier.isSynchronized(Noisy.class.getDeclaredMethod("seesItsOwnClass").getModifiers()));
    }
  }

  /** Only the repetition makes this fail. */
  static class FifthRun {
    static int runs;

    @Explore(schedules = 12)
    void fails() throws Exception {
      twice(() -> {});
      assertTrue(++runs % 5 != 0);
    }
  }

  /** Its first worker is killed in the second schedule, before any can fail. */
  static class KillsItsWorker {
    static int runs;

    @Explore
    void fails() throws Exception {
      if (isInWorker() && ++runs == 2 && Path.of("killed").toFile().createNewFile()) {
        new ProcessBuilder("sh", "-c", "kill -9 $PPID").start().waitFor();
      }
      AtomicInteger n = new AtomicInteger();
      twice(() -> n.set(n.get() + 1));
      assertEquals(2, n.get());
    }
  }

  /** Its worker cannot write its report. */
  static class BreaksItsWorker {
    @Explore(schedules = 3)
    void passes() throws Exception {
      if (isInWorker()) {
        Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
        Files.createDirectories(temporary.resolveSibling("report.json"));
      }
    }
  }

  static class FixedPort {
    static ServerSocket server;

    @BeforeAll
    static void listen() throws Exception {
      server = new ServerSocket(Integer.getInteger("port"), 1, InetAddress.getLoopbackAddress());
    }

    @Explore
    void runs() {}
  }

  static class WrapsItsCause {
    @BeforeAll
    static void start() {
      if (isInWorker()) {
        throw new IllegalStateException("no context", new Error(new Exception("locked file")));
      }
    }

    @Explore
    void runs() {}
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Harmful {
    /** The model does not know this wait, so only the time limit can end it. */
    @Explore
    void a_blocksForGood() throws Exception {
      while (isInWorker()) {
        try {
          Thread.class.getMethod("sleep", long.class).invoke(null, 60_000L);
        } catch (Throwable ignored) {
          // The schedule's end must not get it out.
        }
      }
    }

    @Explore
    void b_isStillExplored() throws Exception {
      twice(() -> {});
    }
  }

  /** A system property selects one of two deadlocks. */
  static class TwoHangs {
    static final Object A = new Object();
    static final Object B = new Object();

    static void transfer(Object from, Object to) {
      synchronized (from) {
        synchronized (to) {
        }
      }
    }

    static void audit(Object from, Object to) {
      synchronized (from) {
        synchronized (to) {
        }
      }
    }

    @Explore
    void hangs() throws Exception {
      boolean audits = Boolean.getBoolean("audits");
      Thread other = new Thread(() -> transfer(A, B));
      other.start();
      if (audits) audit(B, A);
      else transfer(B, A);
      other.join();
    }
  }

  static class LeftBehind {
    static class Service extends Thread {
      volatile boolean stopped;

      @Override
      public void run() {
        boolean stop = stopped;
        synchronized (this) {
          try {
            while (!(Boolean.getBoolean("fixed") ? stopped : stop)) {
              wait();
              stop = stopped;
            }
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        }
      }

      synchronized void shutDown() {
        stopped = true;
        notifyAll();
      }
    }

    @Explore
    void stopsItsService() throws Exception {
      Executors.newFixedThreadPool(
              1,
              work -> {
                Thread t = new Thread(work);
                t.setDaemon(true);
                return t;
              })
          .submit(() -> {})
          .get();
      Service service = new Service();
      service.setDaemon(true);
      service.start();
      service.shutDown();
    }
  }

  /** A pool of the set-up, whose tasks write a field that the next schedule writes again. */
  static class SharedPool {
    static ExecutorService pool;
    static int last;

    @BeforeAll
    static void start() throws Exception {
      pool = Executors.newSingleThreadExecutor();
      pool.submit(() -> {}).get();
    }

    @Explore(schedules = 30)
    void leavesItsLastWriteUnordered() {
      last = 1;
      pool.execute(() -> last = 2);
    }
  }

  /** Only a worker JVM has the race. */
  static class RareRace {
    static int count;

    @Explore
    void races() throws Exception {
      twice(
          () -> {
            if (isInWorker()) count++;
          });
    }
  }

  static class SpuriousInTest {
    @Test
    void waitsWithoutALoop() throws Exception {
      Object lock = new Object();
      boolean[] ready = {false};
      synchronized (lock) {
        new Thread(
                () -> {
                  synchronized (lock) {
                    ready[0] = true;
                    lock.notifyAll();
                  }
                })
            .start();
        lock.wait();
        assertTrue(ready[0]);
      }
    }
  }
}
