package programs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import com.google.gson.JsonArray;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.hook.LoneMonitors;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Vector;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Test classes in which a thread works alone before it meets another one. */
public final class LoneThreads {
  static int sink;

  /** Runs one of the nested classes, and prints how many of its tests passed. */
  public static void main(String[] args) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass("programs.LoneThreads$" + args[0]))
                .build(),
            listener);
    listener.getSummary().getFailures().forEach(f -> f.getException().printStackTrace());
    System.out.println(listener.getSummary().getTestsSucceededCount() + " passed");
    System.exit(0);
  }

  static final class Box {
    int afterSubmit;
    int afterFork;
    int afterNotify;
    int afterInterrupt;
    int afterConnect;
    int beforePoll;
    int beforeTimer;
    int earlier;
    int atomic;
    int ordered;
  }

  static boolean isAlone() {
    return Threads.current().isAlone();
  }

  static void workUntilAlone() {
    while (!isAlone()) {
      new JsonArray().add(new Box().earlier++);
    }
  }

  /** Works through several reviews of the phase, none of which may let it begin. */
  static void workInCompany() {
    for (int i = 0; i < 20_000; i++) {
      new JsonArray().add(new Box().earlier++);
      assertEquals(false, isAlone());
    }
  }

  static <T> FutureTask<T> start(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }

  /** Waits for a thread's end without a happens-before edge. */
  static void outlive(Runnable work) {
    Thread thread = new Thread(work);
    thread.start();
    while (thread.getThreadGroup() != null) {
      Thread.yield();
    }
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Phases {
    static final ExecutorService POOL = Executors.newSingleThreadExecutor();

    @BeforeAll
    static void useAWorker() throws Exception {
      Thread worker = POOL.submit(Thread::currentThread).get();
      while (worker.getState() != Thread.State.WAITING) {
        Thread.yield();
      }
    }

    @Test
    void beginsAtATestBesideAnIdleWorker() {
      assertEquals(true, isAlone());
      long monitors = SyncTable.MONITORS.size();
      for (int i = 0; i < 10_000; i++) {
        sink += new StringBuffer().append(i).length();
      }
      assertEquals(0, (SyncTable.MONITORS.size() - monitors) / 100);
    }

    @Test
    void endsAtAWakeUpAndBeginsAfterAStretch() throws Exception {
      Future<?> done = POOL.submit(() -> {});
      assertEquals(false, isAlone());
      done.get();
      workUntilAlone();
    }
  }

  /** The lone thread makes the first access. */
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class First {
    final Box box = new Box();

    @Test
    void a_submit() throws Exception {
      ExecutorService pool = Executors.newSingleThreadExecutor();
      pool.submit(() -> {}).get();
      workUntilAlone();
      Future<Integer> read = pool.submit(() -> box.afterSubmit);
      box.afterSubmit = 1;
      read.get();
    }

    @Test
    void b_fork() throws Exception {
      ForkJoinPool pool = new ForkJoinPool(1);
      FutureTask<Integer> first = new FutureTask<>(() -> 0);
      pool.execute(first);
      first.get();
      workUntilAlone();
      FutureTask<Integer> read = new FutureTask<>(() -> box.afterFork);
      pool.execute(read);
      box.afterFork = 1;
      read.get();
      pool.shutdown();
    }

    @Test
    void c_notify() throws Exception {
      Object lock = new Object();
      boolean[] go = {false};
      Future<Integer> read =
          start(
              () -> {
                synchronized (lock) {
                  while (!go[0]) {
                    lock.wait();
                  }
                }
                return box.afterNotify;
              });
      workInCompany();
      synchronized (lock) {
        go[0] = true;
        lock.notifyAll();
      }
      box.afterNotify = 1;
      read.get();
    }

    @Test
    void d_interrupt() throws Exception {
      Thread thread =
          new Thread(
              () -> {
                try {
                  Thread.currentThread().join();
                } catch (InterruptedException expected) {
                  sink = box.afterInterrupt;
                }
              });
      thread.start();
      workInCompany();
      thread.interrupt();
      box.afterInterrupt = 1;
      thread.join();
    }

    @Test
    void e_connect() throws Exception {
      try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
        Future<Integer> read =
            start(
                () -> {
                  server.accept().close();
                  return box.afterConnect;
                });
        workInCompany();
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort());
        box.afterConnect = 1;
        read.get();
        client.close();
      }
    }

    @Test
    void f_poll() throws Exception {
      Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
      Future<Integer> read =
          start(
              () -> {
                while (queue.poll() == null) {
                  LockSupport.parkNanos(10_000_000);
                }
                return box.beforePoll;
              });
      workInCompany();
      queue.add(() -> {});
      box.beforePoll = 1;
      read.get();
    }

    @Test
    void g_timer() throws Exception {
      ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
      timer.schedule(() -> {}, 1, TimeUnit.HOURS);
      Future<Integer> read = timer.schedule(() -> box.beforeTimer, 700, TimeUnit.MILLISECONDS);
      workInCompany();
      box.beforeTimer = 1;
      read.get();
      timer.shutdownNow();
    }
  }

  /** Another thread has made the first access. */
  static class Second {
    @Test
    void checksEveryLocationWithAHistory() throws Exception {
      VarHandle handle = MethodHandles.lookup().findVarHandle(Box.class, "atomic", int.class);
      Box box = new Box();
      long[] array = new long[4];
      List<String> list = new ArrayList<>();
      Map<String, String> map = new HashMap<>();
      outlive(
          () -> {
            box.earlier = 1;
            handle.setOpaque(box, 1);
            array[2] = 1;
            list.add("a");
            map.put("a", "b");
          });
      workUntilAlone();
      box.atomic = box.earlier + (int) array[2] + map.get("a").length();
      for (String element : list) {
        sink += element.length();
      }
    }
  }

  /** The history is ignored only while all of it happens before the lone thread. */
  static class History {
    @Test
    void countsAgainAfterAnUnorderedAccess() throws Exception {
      List<String> joined = new ArrayList<>();
      long[] unordered = new long[1];
      ExecutorService pool = Executors.newSingleThreadExecutor();
      pool.submit(() -> joined.add("a")).get();
      pool.shutdown();
      pool.awaitTermination(1, TimeUnit.HOURS);
      workUntilAlone();
      assertEquals(true, Threads.current().ignoresHistory());
      joined.add("b");

      outlive(() -> unordered[0] = 1);
      workUntilAlone();
      assertEquals(false, Threads.current().ignoresHistory());
      unordered[0]++;
    }
  }

  /** A finalizer keeps the project checked once its object exists. */
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Finalizer {
    static final class Resource {
      int uses;

      @Override
      @SuppressWarnings({"deprecation", "removal", "Finalize"})
      protected void finalize() {
        sink = uses;
      }
    }

    @BeforeAll
    static void loadTheClass() {
      sink = Resource.class.getName().length();
    }

    @Test
    void a_withoutAnObject() {
      assertEquals(true, isAlone());
      sink = new Resource().uses;
      assertEquals(false, isAlone());
    }

    @Test
    void b_withAnObject() {
      workInCompany();
    }
  }

  /** The monitor of a JDK object is the only edge, and the lone thread gives it no entry. */
  static class Monitor {
    @Test
    void ordersALaterThread() throws Exception {
      Box box = new Box();
      outlive(() -> sink = 0);
      box.ordered = 1; // The field now has a history, so that the next write is recorded.
      Vector<String> vector = new Vector<>();
      ByteArrayOutputStream stream = new ByteArrayOutputStream();
      byte[] body = new byte[1];
      workUntilAlone();
      long monitors = SyncTable.MONITORS.size();
      box.ordered = 2;
      long written = Threads.current().epoch;
      vector.add("ready");
      stream.write(body, 0, 1);
      assertEquals(true, SyncTable.MONITORS.size() <= monitors);

      // Every real thread is also ordered by its start, so a thread that knows nothing stands in.
      for (Object monitor : List.of(vector, stream)) {
        ThreadState stranger = new ThreadState(null, -1, "stranger", 99, 1, VectorClock.EMPTY);
        assertEquals(false, stranger.knows(written));
        stranger.acquireClock(LoneMonitors.entryOf(stranger, monitor).clock);
        assertEquals(true, stranger.knows(written));
      }
    }
  }
}
