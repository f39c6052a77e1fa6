package programs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** Compound actions on thread-safe containers. The name of each method says what is expected. */
public final class ChecksThenActs {
  private ChecksThenActs() {}

  record Key(String name, int number) {}

  static void wrongPut(Map<Key, List<String>> map, Key key) {
    if (!map.containsKey(key)) {
      map.put(key, new ArrayList<>());
    }
  }

  static void wrongCount(Map<String, Integer> map) {
    map.put("a", map.getOrDefault("a", 0) + 1);
  }

  static void wrongRemove(Queue<String> queue) {
    if (!queue.isEmpty()) {
      queue.remove();
    }
  }

  static String wrongIndex(List<String> list) {
    return list.get(list.size() - 1);
  }

  static void wrongSet(AtomicInteger counter) {
    counter.set(counter.get() + 1);
  }

  static String cacheFill(Map<String, String> cache, String key) {
    String value = cache.get(key);
    if (value == null) {
      value = key.toUpperCase(Locale.ROOT);
      cache.put(key, value);
    }
    return value;
  }

  static void safeLocked(AtomicInteger counter) {
    synchronized (ChecksThenActs.class) {
      counter.set(counter.get() + 1);
    }
  }

  static void safeOwnKey(Map<Key, String> map, Key key) {
    if (!map.containsKey(key)) {
      map.put(key, "");
    }
  }

  static String safeIndependent(Map<String, String> map) {
    String before = map.get("a");
    map.put("a", "b");
    return before;
  }

  static void safePoll(Queue<String> queue) {
    if (!queue.isEmpty() && queue.poll() == null) {
      System.out.println("too late");
    }
  }

  static void safeOrdered(AtomicInteger counter) {
    counter.set(counter.get() + 1);
  }

  private static void twice(Runnable task) {
    InTurn.run(task, task);
  }

  public static void main(String[] args) {
    Map<Key, List<String>> lists = new ConcurrentHashMap<>();
    InTurn.run(() -> wrongPut(lists, new Key("a", 1)), () -> lists.put(new Key("a", 1), List.of()));
    Map<String, Integer> counts = Collections.synchronizedMap(new HashMap<>());
    twice(() -> wrongCount(counts));
    Queue<String> queue = new ConcurrentLinkedQueue<>(List.of("a", "b", "c", "d"));
    twice(() -> wrongRemove(queue));
    List<String> list = new CopyOnWriteArrayList<>(List.of("a", "b"));
    InTurn.run(() -> list.remove(0), () -> wrongIndex(list));
    AtomicInteger counter = new AtomicInteger();
    twice(() -> wrongSet(counter));
    Map<String, String> cache = new ConcurrentHashMap<>();
    InTurn.run(() -> cacheFill(cache, "a"), () -> cache.put("a", "A"));

    twice(() -> safeLocked(counter));
    Map<Key, String> own = new ConcurrentHashMap<>();
    InTurn.run(() -> safeOwnKey(own, new Key("a", 1)), () -> safeOwnKey(own, new Key("a", 2)));
    twice(() -> safeIndependent(cache));
    twice(() -> safePoll(queue));
    InTurn.run(() -> safeOrdered(counter));
    InTurn.run(() -> safeOrdered(counter));
  }
}
