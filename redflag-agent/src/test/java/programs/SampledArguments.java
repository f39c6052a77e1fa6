package programs;

import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Map;

/** The main thread passes a map to the JDK in several ways, while another thread changes it. */
public final class SampledArguments {
  private static volatile boolean started;
  private static volatile boolean done;

  private SampledArguments() {}

  static Object read(
      int way, Map<String, String> map, Map<String, String> safe, Iterable<String> keys) {
    Map<String, String> unmodifiable = Collections.unmodifiableMap(map);
    Map<String, String> copy = new HashMap<>();
    switch (way) {
      case 0:
        return new StringBuilder().append(map); // races
      case 1:
        return String.join(",", keys); // races
      case 2:
        return new HashMap<>(unmodifiable); // races
      case 3:
        return (long) way + " of " + map; // races
      case 4:
        copy.putAll(map); // races
        return copy;
      case 5:
        return new StringBuilder().append(safe); // locks
      default:
        safe.putAll(map); // locks
        return safe;
    }
  }

  public static void main(String[] args) throws InterruptedException {
    Map<String, String> map = new HashMap<>();
    Map<String, String> safe = Collections.synchronizedMap(map);
    Iterable<String> keys = map.keySet();
    Thread writer =
        new Thread(
            () -> {
              while (!done) {
                safe.put("key", "value");
                safe.remove("key");
                started = true;
              }
            });
    writer.start();
    while (!started) {
      Thread.onSpinWait();
    }
    for (int way = 0; way < 7; way++) {
      try {
        System.out.println(read(way, map, safe, keys) != null);
      } catch (ConcurrentModificationException e) {
        System.out.println(true);
      }
    }
    done = true;
    writer.join();
  }
}
