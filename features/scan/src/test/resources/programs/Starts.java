import java.util.*;
import java.util.concurrent.*;

/** What limits the starts of a task, and what orders other code with it. */
public class Starts {
  enum State {
    IDLE,
    BUSY
  }

  public static class StartsItself extends Thread {
    private int rounds;

    public void launch() {
      start();
    }

    public void run() {
      rounds++;
    }
  }

  static class Worker extends Thread {
    private int rounds;

    public void run() {
      rounds++;
    }
  }

  public static class KeepsThread {
    private final Worker worker = new Worker();

    public void launch() {
      worker.start();
    }
  }

  public static class Gates {
    private volatile State state = State.IDLE;
    private volatile boolean isLaunched;
    private int behindState;
    private int behindFlag;
    private int withoutGate; // candidate: lost-update

    public synchronized void byState(Executor pool) {
      if (state == State.IDLE) {
        state = State.BUSY;
        pool.execute(() -> behindState++);
      }
    }

    public void byFlag(Executor pool) {
      if (!isLaunched) {
        isLaunched = true;
        pool.execute(() -> behindFlag++);
      }
    }

    public synchronized void always(Executor pool) {
      pool.execute(() -> withoutGate++);
    }
  }

  public static class OneTimer {
    private final Timer timer = new Timer();
    private int ticks;

    public void plan() {
      timer.schedule(
          new TimerTask() {
            public void run() {
              ticks++;
            }
          },
          1);
      timer.schedule(
          new TimerTask() {
            public void run() {
              ticks--;
            }
          },
          1);
    }
  }

  public static class Nested {
    private String early;
    private String late; // candidate: unordered-access

    public Nested(Executor pool) {
      pool.execute(
          () -> {
            early = "a";
            pool.execute(() -> early.concat(late));
            late = "b";
          });
    }
  }

  public static class Search implements Runnable {
    private Thread thread;
    private String result;
    private String progress; // candidate: unordered-access

    public void run() {
      progress = "half";
      result = "found";
    }

    public String result() {
      return result;
    }

    public String progress() {
      return progress;
    }

    public void launch() {
      thread = new Thread(this);
      thread.start();
    }

    public String finish() throws InterruptedException {
      thread.join();
      return result();
    }
  }

  public static class Configured {
    private final List<String> hosts = new ArrayList<>(); // candidate: collection-misuse, last

    public void configure(String host) {
      hosts.clear();
    }

    public void open(Executor pool) {
      pool.execute(() -> hosts.get(0));
    }
  }

  public static class InClosures {
    public void each(List<String> words, Executor pool) { // candidate: collection-misuse
      Set<String> seen = new HashSet<>();
      words.forEach(word -> pool.execute(() -> seen.add(word)));
    }

    public int inTurn(List<String> words) {
      Set<String> seen = new HashSet<>();
      words.forEach(word -> CompletableFuture.runAsync(() -> seen.add(word)).join());
      return seen.size();
    }

    public int afterAll(List<String> words, ExecutorService pool) throws Exception {
      Set<String> seen = new HashSet<>();
      seen.add("");
      words.forEach(
          word ->
              pool.execute(
                  () -> {
                    synchronized (seen) {
                      seen.add(word);
                    }
                  }));
      pool.awaitTermination(1, TimeUnit.DAYS);
      return seen.size();
    }
  }

  public static class Status {
    private static int inEventThread;
    private static int inCaller; // candidate: lost-update

    public static void show() {
      javax.swing.SwingUtilities.invokeLater(() -> inEventThread++);
      Optional.of("a").ifPresent(text -> inCaller++);
    }
  }

  public static class Subscriber {
    private String last; // candidate: unordered-access

    public void listen(com.sun.net.httpserver.HttpServer server) {
      server.createContext("/", exchange -> last = exchange.getProtocol());
    }

    public String last() {
      return last;
    }
  }
}
