import java.text.DecimalFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

public class Incidental {
  public static class Large {
    private int lockedOnce;
    private int lockedTwice; // candidate: unordered-access

    public synchronized void add() {
      lockedOnce++;
      lockedTwice++;
    }

    public synchronized void remove() {
      lockedTwice--;
    }

    public int sum() {
      return lockedOnce + lockedTwice;
    }

    public void a() {}

    public void b() {}

    public void c() {}

    public void d() {}

    public void e() {}

    public void f() {}
  }

  public static class MostlyUnguarded {
    private int a, b, c, d, e, f, size;

    public synchronized void grow() {
      size++;
    }

    public int step() {
      return a++ + b++ + c++ + d++ + e++ + f++ + size;
    }
  }

  public abstract static class Template {
    public synchronized void attach() {
      hook();
    }

    protected abstract void hook();
  }

  public static class Hooked extends Template {
    private int attached;

    protected void hook() {
      attached++;
    }

    public int attached() {
      return attached;
    }
  }

  public static class Switchable {
    private final Map<String, String> map = new HashMap<>();
    private boolean fast;

    public synchronized void put(String key) {
      map.put(key, key);
    }

    public String get(String key) {
      if (fast) {
        return map.get(key);
      }
      synchronized (this) {
        return map.get(key);
      }
    }
  }

  public static class TwoEnds {
    private final int[] ends = new int[2];
    private final Object tail = new Object();

    public synchronized void poll() {
      ends[0]++;
    }

    public void offer() {
      synchronized (tail) {
        ends[1]++;
      }
    }
  }

  public static class Session {
    private final List<String> released = new ArrayList<>(); // candidate: collection-misuse, last
    private boolean closed; // candidate: flag
    private String token; // candidate: unordered-access
    private String invalidated;
    private String alsoUnlocked;
    private Object digest;
    private int renewals; // candidate: unordered-access, last

    public synchronized void renew(String seed) {
      token = seed.trim();
      alsoUnlocked = token;
      invalidated = null;
      renewals++;
      if (digest == null) {
        digest = new Object();
      }
    }

    public synchronized void close() {
      closed = true;
      released.clear();
    }

    public int renewalsLocked() {
      return renewals;
    }

    public String send() {
      if (digest == null) {
        digest = new Object();
      }
      alsoUnlocked = token + invalidated + closed + released.get(0);
      return alsoUnlocked;
    }
  }

  public static class Input extends java.io.InputStream {
    private int position;

    public synchronized int read() {
      return position++;
    }

    public int position() {
      return position;
    }
  }

  public static class Panel extends javax.swing.JPanel {
    private static final DecimalFormat FORMAT = new DecimalFormat();

    public String label(int value) {
      return FORMAT.format(value);
    }
  }

  public static class Types {
    private static final Types GLOBAL = new Types();
    private static int created;
    private static boolean used;
    private int remote;

    static class Hidden {
      public Hidden() {
        created++;
      }
    }

    public static synchronized Object create() {
      return new Hidden();
    }

    public static int use() {
      used = true;
      return GLOBAL.first();
    }

    int first() {
      return second();
    }

    int second() {
      return third();
    }

    int third() {
      return fourth();
    }

    int fourth() {
      return remote++;
    }
  }

  public static class Tool {
    private static String output;

    public static void main(String[] arguments) {
      convert(arguments);
    }

    public static String convert(String[] arguments) {
      output = arguments[0];
      return output;
    }
  }

  public static class Tickets {
    private final List<String> open = new ArrayList<>(); // candidate: collection-misuse

    public synchronized void close(String ticket) {
      open.remove(ticket);
    }

    public boolean isOpen(String ticket) {
      return open.contains(ticket);
    }
  }
}
