package programs;

import java.util.LinkedHashMap;
import java.util.Map;

/** Two threads read a subclass of {@link LinkedHashMap}, until the main thread has read it once. */
@SuppressWarnings("serial")
public final class SampledCache extends LinkedHashMap<Integer, Integer> {
  private final boolean locked;
  private volatile boolean started;
  private volatile boolean done;

  private SampledCache(String kind) {
    super(4, 1, !kind.equals("unordered"));
    locked = kind.equals("locked");
  }

  @Override
  public Integer get(Object key) {
    synchronized (locked ? this : Thread.currentThread()) {
      return key.equals(-1) ? once(key) : often(key);
    }
  }

  private Integer once(Object key) {
    return super.get(key);
  }

  private Integer often(Object key) {
    return super.get(key);
  }

  private static Integer fromOutside(Map<Integer, Integer> map) {
    return map.get(-1);
  }

  /** The argument is {@code ordered}, {@code unordered} or {@code locked}. */
  public static void main(String[] args) throws InterruptedException {
    SampledCache cache = new SampledCache(args[0]);
    cache.putAll(Map.of(0, 0, 1, 1));
    Thread reader =
        new Thread(
            () -> {
              for (int i = 0; !cache.done; i++) {
                cache.started = cache.get(i & 1) != null;
              }
            });
    reader.start();
    while (!cache.started) {
      Thread.onSpinWait();
    }
    cache.done = fromOutside(cache) == null;
    reader.join();
  }
}
