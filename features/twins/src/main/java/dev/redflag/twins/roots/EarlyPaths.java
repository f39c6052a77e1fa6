package dev.redflag.twins.roots;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notes the path to an object when it races, because the test may remove the object before it ends.
 * The racing thread searches while the test runs, so the searches are few and short. Safe for use
 * by several threads.
 */
final class EarlyPaths {
  private static final int MAX_OBJECTS = 20_000;
  private static final int SEARCHES_PER_SITE = 2;
  private static final int SEARCHES_PER_TEST = 32;

  /** By site, the tests that have raced there. Most such objects are fixtures, without a path. */
  private static final Map<Integer, Integer> TESTS = new ConcurrentHashMap<>();

  private final MainCode code;
  private final Supplier<Roots> roots;
  private final IdentityHashMap<Object, RootSearch.@Nullable Step> steps = new IdentityHashMap<>();
  private final Map<Integer, Integer> searchesBySite = new HashMap<>();

  EarlyPaths(MainCode code, Supplier<Roots> roots) {
    this.code = code;
    this.roots = roots;
  }

  /** Looks for the path to an object. This can load classes, so it holds no lock. */
  void note(Object object, int site) {
    if (tryStart(object, site)) {
      RootSearch.Step step = new RootSearch(code, roots.get(), MAX_OBJECTS).find(object);
      synchronized (this) {
        steps.put(object, step);
      }
    }
  }

  private synchronized boolean tryStart(Object object, int site) {
    if (steps.size() >= SEARCHES_PER_TEST
        || steps.containsKey(object)
        || searchesBySite.getOrDefault(site, 0) >= SEARCHES_PER_SITE) {
      return false;
    }
    int tests = TESTS.merge(site, searchesBySite.containsKey(site) ? 0 : 1, Integer::sum);
    searchesBySite.merge(site, 1, Integer::sum);
    if (tests > 3 && Integer.bitCount(tests) > 1) {
      return false;
    }
    steps.put(object, null);
    return true;
  }

  synchronized RootSearch.@Nullable Step of(Object object) {
    return steps.get(object);
  }
}
