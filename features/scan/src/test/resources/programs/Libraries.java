import java.util.*;

public class Libraries {
  public static class Configured {
    private static String prefix;
    private static boolean tracing;
    private final Set<String> scopes = new HashSet<>(); // candidate: collection-misuse, last
    private int delay;
    private String name;
    private Object pipeline;

    public static synchronized void usePrefix(String text) {
      prefix = text;
    }

    public static void enable() {
      tracing = System.getenv("TRACE") != null;
    }

    public void setName(String text) {
      name = text;
    }

    public synchronized void setDelay(int millis) {
      delay = millis;
    }

    public synchronized void startup() {
      pipeline = new Object();
    }

    public synchronized void require() {
      initScopes();
    }

    private void initScopes() {
      scopes.add("a");
    }

    public String describe() {
      return prefix + tracing + name + delay + pipeline + scopes.contains("a");
    }
  }

  public static class Reconfigurable {
    private int limit; // candidate: unordered-access

    public synchronized void setLimit(int most) {
      limit = most;
    }

    public boolean allows(int count) {
      return count < limit;
    }
  }

  public static class LockedByChance {
    private final List<String> keys = new ArrayList<>();

    public synchronized void read(String key) {
      add(key);
    }

    public void add(String key) {
      keys.add(key);
    }
  }

  public static class Forgetful {
    private int sent; // candidate: lost-update

    public synchronized void send() {
      count();
    }

    public void resend() {
      count();
    }

    private void count() {
      sent++;
    }
  }

  public static class Node {
    private final Set<String> children = new HashSet<>();
    private int version; // candidate: unordered-access

    public synchronized void add(String child) {
      children.add(child);
      version++;
    }

    public Set<String> children() {
      return children;
    }

    public int version() {
      return version;
    }
  }

  public static class Tree {
    public static int weight(Node node) {
      synchronized (node) {
        return node.children().size() + node.version();
      }
    }

    public static int forgetsTheLock(Node node) {
      return node.version();
    }
  }

  public static class Context {
    private int polls;

    int poll() {
      synchronized (this) {
        polls++;
      }
      return polls;
    }
  }

  public static class Loop implements Runnable {
    private final Context context = new Context();

    public void run() {
      context.poll();
    }
  }

  public static class Counter {
    private static int total; // candidate: lost-update

    public static void first() {
      apply(new int[1]);
    }

    public static synchronized void locked() {
      pass();
    }

    public static void unlocked() {
      pass();
    }

    private static void pass() {
      total++;
    }

    private static void apply(int[] cells) {
      cells[0]++;
    }

    private static final int[] CELLS = {0}; // candidate: array-element

    public static void second() {
      apply(CELLS);
    }
  }

  public static class Promise {
    private final List<Runnable> listeners = new ArrayList<>();
    private boolean done;
    private int timeout;

    public synchronized void listen(Runnable listener) {
      if (!done) {
        listeners.add(listener);
      }
    }

    public void complete() {
      synchronized (this) {
        if (done) {
          return;
        }
        done = true;
      }
      listeners.forEach(Runnable::run);
    }

    public synchronized void setTimeout(int millis) {
      if (!listeners.isEmpty()) {
        throw new IllegalStateException();
      }
      timeout = millis;
    }

    public int timeout() {
      return timeout;
    }
  }

  public static class Manager {
    private static final Manager GLOBAL = new Manager();
    private final List<String> parts = new ArrayList<>(); // candidate: collection-misuse, last

    public static void buildFinished() {
      GLOBAL.close();
    }

    public void close() {
      parts.clear();
    }
  }
}
