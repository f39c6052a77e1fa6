import java.text.SimpleDateFormat;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.Consumer;

/** A mark after the head of a method stands for its local variable. */
public class Tasks {
  public static class Poller implements Runnable {
    private boolean running = true; // candidate: flag
    private int interval;
    private int polls;
    private int logged; // candidate: unordered-access, last

    public void setInterval(int millis) {
      interval = millis;
    }

    public void stop() {
      running = false;
    }

    public void run() {
      while (running) {
        polls += interval;
        logged = polls;
        flush();
      }
    }

    public void flush() {
      polls = 0;
    }

    public void report(java.util.logging.Logger log) {
      log.info("polls: " + logged);
    }
  }

  public static class InPlace implements Runnable {
    private int runs;

    public void run() {
      runs++;
    }

    public int runs() {
      return runs;
    }
  }

  public static class Ordered {
    private String input;
    private String result;
    private String late; // candidate: unordered-access
    private String handedOver;
    private volatile boolean isReady;
    private Thread worker;

    public void begin(String text) {
      worker =
          new Thread(
              () -> {
                result = input + late;
              });
      input = text;
      worker.start();
      late = text;
    }

    public String finish() throws InterruptedException {
      worker.join();
      return result;
    }

    public void prepare() {
      worker =
          new Thread(
              () -> {
                handedOver = "ready";
                isReady = true;
              });
      worker.start();
    }

    public String peek() {
      return isReady ? handedOver : null;
    }
  }

  public static class Pools {
    private final ExecutorService many = Executors.newFixedThreadPool(2);
    private final ExecutorService one = Executors.newFixedThreadPool(1);
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(4);
    private final StringBuilder page = new StringBuilder(); // candidate: collection-misuse
    private final StringBuilder serial = new StringBuilder();
    private int twoPools; // candidate: lost-update
    private int ticks;
    private int stored; // candidate: lost-update
    private final Runnable job = () -> stored++;

    public Pools() {
      clock.scheduleAtFixedRate(() -> ticks++, 1, 1, TimeUnit.SECONDS);
      clock.scheduleAtFixedRate(() -> twoPools--, 1, 1, TimeUnit.SECONDS);
    }

    public void accept(String piece) {
      many.execute(() -> page.append(piece));
      many.execute(job);
      one.execute(() -> serial.append(piece + twoPools++));
    }

    public void clear() {
      one.execute(() -> serial.setLength(0));
    }
  }

  public static class Escapes {
    private int early;
    private int afterStart; // candidate: unordered-access

    public Escapes() {
      early = 1;
      new Timer()
          .schedule(
              new TimerTask() {
                public void run() {
                  System.exit(early + afterStart);
                }
              },
              1);
      afterStart = 2;
    }
  }

  public static class Futures {
    private String ticket; // candidate: unordered-access
    private int chained;

    public void order(CompletableFuture<String> reply) {
      reply.whenComplete((value, error) -> ticket = null);
    }

    public int length() {
      return ticket.length();
    }

    public int chain() {
      CompletableFuture.runAsync(() -> chained++).thenRun(() -> chained++).join();
      return chained;
    }
  }

  public static class Locals {
    static class Tally {
      int sum; // candidate: lost-update
    }

    static class Adder extends Thread {
      final Tally tally;
      int own;

      Adder(Tally tally) {
        this.tally = tally;
      }

      public void run() {
        tally.sum += own++;
      }
    }

    public void twoThreads() {
      Tally tally = new Tally();
      new Adder(tally).start();
      new Adder(tally).start();
    }

    public void inLoop(ExecutorService pool) { // candidate: collection-misuse
      List<Integer> found = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        pool.execute(() -> found.add(1));
      }
    }

    public void inParallel(List<String> words) { // candidate: collection-misuse
      Map<String, String> seen = new HashMap<>();
      words.parallelStream().map(String::trim).forEach(word -> seen.put(word, word));
    }

    public void inCell(List<String> words) { // candidate: array-element
      int[] count = {0};
      words.parallelStream().forEach(word -> count[0]++);
    }

    public void besideStarter(ExecutorService pool) { // candidate: collection-misuse
      List<Integer> found = new ArrayList<>();
      pool.execute(
          new Runnable() {
            public void run() {
              found.add(1);
            }
          });
      found.add(2);
    }

    public void allAtOnce(ExecutorService pool) throws Exception { // candidate: collection-misuse
      Set<Integer> found = new HashSet<>();
      List<Callable<Boolean>> jobs = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        jobs.add(() -> found.add(1));
      }
      pool.invokeAll(jobs);
    }

    public int dividedArray(ExecutorService pool) {
      int[] cells = new int[3];
      for (int i = 0; i < 3; i++) {
        int own = i;
        pool.execute(() -> cells[own]++);
      }
      return cells.length;
    }

    public int oneAfterTheOther(ExecutorService pool) throws Exception {
      List<Integer> found = new ArrayList<>();
      found.add(0);
      pool.submit(() -> found.add(1)).get();
      for (int i = 0; i < 3; i++) {
        pool.submit(() -> found.add(2)).get();
      }
      return found.get(0);
    }

    public void oneThreadOrOneEach(List<String> words, ExecutorService pool) {
      ExecutorService single = Executors.newSingleThreadExecutor();
      List<String> serial = new ArrayList<>();
      Set<String> sequential = new HashSet<>();
      words.stream().forEach(sequential::add);
      for (String word : words) {
        List<String> own = new ArrayList<>();
        single.execute(() -> serial.add(word));
        pool.execute(() -> own.add(word));
      }
    }
  }

  public static class Twice implements Runnable {
    private int runs; // candidate: lost-update

    public void run() {
      runs++;
    }

    public static void launch() {
      Twice task = new Twice();
      new Thread(task).start();
      new Thread(task).start();
    }
  }

  public static class Once implements Runnable {
    private volatile boolean isRunning;
    private int sent;

    public synchronized void launch(ExecutorService pool) {
      if (!isRunning && pool == null) {
        new Thread(this).start();
      } else if (!isRunning) {
        pool.execute(this);
      }
    }

    public void run() {
      isRunning = true;
      sent++;
    }
  }

  public static class Command {
    private static final SimpleDateFormat DAY =
        new SimpleDateFormat(); // candidate: collection-misuse
    private static int total; // candidate: lost-update
    private static int ofOneThread;

    public static void main(String[] arguments) throws InterruptedException {
      ofOneThread = 1;
      Thread north = new Thread(() -> total += ofOneThread++);
      Thread south = new Thread(() -> total--);
      north.start();
      south.start();
      north.join();
      south.join();
      System.exit(ofOneThread);
    }

    public static void print(List<Date> dates, Executor pool) {
      dates.forEach(date -> pool.execute(() -> DAY.format(date)));
    }
  }

  public static class Subscriber {
    private final List<String> inbox = new ArrayList<>(); // candidate: collection-misuse

    public void listen(Bus bus) {
      bus.on(message -> inbox.add(message));
    }

    public String first() {
      return inbox.get(0);
    }
  }

  public static class Connection {
    private Object input; // candidate: unordered-access
    private Object output;

    public void open(Executor pool) {
      pool.execute(() -> input.equals(output));
    }

    public void release() {
      input = null;
      output = null;
    }
  }
}

class Bus {
  private final List<Consumer<String>> handlers = new CopyOnWriteArrayList<>();

  public void on(Consumer<String> handler) {
    handlers.add(handler);
  }

  public void connect() {
    new Thread(() -> handlers.forEach(handler -> handler.accept(""))).start();
  }
}
