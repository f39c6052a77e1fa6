package dev.redflag.rows.memory;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.repeat.shared.Hidden;
import dev.redflag.rows.call.Proxies;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The entries of libraries' caches that rehearsed calls have used. Safe for several threads. */
final class LibraryCaches {
  /** An entry. A factory of JPA sessions is its own key, and stands for its whole cache. */
  private record Entry(Object cache, Object key) {}

  /** Spring's {@code evict} may wait for the commit of the test's transaction. */
  private static final List<String> REMOVALS =
      List.of("evictIfPresent", "evict", "invalidate", "remove");

  private final Queue<Entry> entries = new ConcurrentLinkedQueue<>();

  /** Notes an entry. The hooks are off. */
  @SuppressWarnings("ReferenceEquality") // The program's equals must not run.
  void add(Object cache, Object key) {
    boolean isKnown = cache == key && entries.stream().anyMatch(entry -> entry.key == key);
    if (!isKnown && !Proxies.isMockOrSpy(cache)) {
      entries.add(new Entry(cache, key));
    }
  }

  /** Evicts all entries. The hooks are on, because other threads use these caches too. */
  void evict() {
    for (Entry entry = Hidden.call(entries::poll);
        entry != null;
        entry = Hidden.call(entries::poll)) {
      evict(entry.cache, entry.key);
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static void evict(Object cache, Object key) {
    if (cache != key) {
      Reflective.call(cache, firstOf(cache, REMOVALS), key);
      return;
    }
    Object shared = Reflective.call(cache, "getCache");
    if (shared != null) {
      Reflective.call(shared, firstOf(shared, List.of("evictAllRegions", "evictAll")));
    }
  }

  private static String firstOf(Object object, List<String> names) {
    return names.stream()
        .filter(
            name ->
                Stream.of(object.getClass().getMethods())
                    .anyMatch(method -> method.getName().equals(name)))
        .findFirst()
        .orElseThrow();
  }
}
