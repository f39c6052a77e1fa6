package programs;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The main thread reads a map and a field, while another thread writes both until it has finished.
 */
public final class ChasedObjects {
  private static Map<Object, Object> map;
  private static int count;
  private static volatile boolean started;
  private static volatile boolean done;

  private ChasedObjects() {}

  static Object get(Object key) {
    return map.get(key);
  }

  static void put(Object key) {
    map.put(key, key);
  }

  static int read() {
    return count;
  }

  static void write(int value) {
    count = value;
  }

  /** The argument is {@code growing}, {@code replacing} or {@code concurrent}. */
  public static void main(String[] args) throws InterruptedException {
    map = args[0].equals("concurrent") ? new ConcurrentHashMap<>() : new HashMap<>();
    boolean replaces = args[0].equals("replacing");
    Thread writer =
        new Thread(
            () -> {
              for (int i = 0; !done; i++) {
                Integer key = replaces ? 0 : i;
                put(key);
                write(i);
                if (!replaces) {
                  map.remove(key);
                }
                started = true;
              }
            },
            "writer");
    writer.start();
    while (!started) {
      Thread.onSpinWait();
    }
    get("absent");
    read();
    done = true;
    writer.join();
  }
}
