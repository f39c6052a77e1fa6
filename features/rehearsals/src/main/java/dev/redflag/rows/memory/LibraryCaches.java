package dev.redflag.rows.memory;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.rows.call.Proxies;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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

  /**
   * Forgets all entries, and returns what evicts them, or null if there are none. The hooks are
   * off. They must be on during the eviction, because other threads use these caches too.
   */
  @Nullable Runnable takeEviction() {
    List<Entry> taken = new ArrayList<>();
    for (Entry entry = entries.poll(); entry != null; entry = entries.poll()) {
      taken.add(entry);
    }
    return taken.isEmpty() ? null : () -> evictAll(taken);
  }

  /** One failure must not leave the other rehearsed values in their caches. */
  private static void evictAll(List<Entry> taken) {
    RuntimeException failure = null;
    for (Entry entry : taken) {
      try {
        evict(entry.cache, entry.key);
      } catch (RuntimeException e) {
        failure = e;
      }
    }
    if (failure != null) {
      throw failure;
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
