package dev.redflag.rows;

import dev.redflag.rows.jdbc.Rehearsal;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Keeps rehearsals few, because they repeat side effects. Safe for use by several threads. */
final class Attempts {
  /** A set-up makes the same call for each test, mostly with the same data. */
  private static final int PER_SITE = 2;

  /** So many variants of a method get two rehearsals each, even after it has reached a limit. */
  private static final int MAX_VARIANTS = 4;

  private final Map<String, Integer> bySite = new HashMap<>();
  private final Map<List<Object>, Integer> byExtent = new HashMap<>();
  private final Map<String, Map<String, Integer>> byVariant = new HashMap<>();
  private final Set<String> atLimit = new HashSet<>();
  private final Set<String> closed = new HashSet<>();
  private boolean hasCoveredWriter;

  /**
   * Returns true if a method is to be rehearsed at a call site, or for a test's request.
   *
   * @param variant the arguments that may select another branch of the method
   */
  synchronized boolean allows(String method, String site, String variant) {
    return allowsAny(method, variant) && bySite.getOrDefault(method + site, 0) < PER_SITE;
  }

  /** Returns true if a method is to be rehearsed at a call site that is new. */
  synchronized boolean allowsAny(String method, String variant) {
    Map<String, Integer> seen = byVariant.getOrDefault(method, Map.of());
    Integer count = seen.get(variant);
    boolean isRare = count == null ? seen.size() < MAX_VARIANTS : count < PER_SITE;
    return !closed.contains(method) && (isRare || !atLimit.contains(method));
  }

  /** Counts a rehearsal. */
  synchronized void add(String method, String site, String variant, Rehearsal.Extent extent) {
    hasCoveredWriter |=
        extent == Rehearsal.Extent.COMPLETE || extent == Rehearsal.Extent.WITHOUT_CHECK;
    bySite.merge(method + site, 1, Integer::sum);
    byVariant.computeIfAbsent(method, key -> new HashMap<>()).merge(variant, 1, Integer::sum);
    if (byExtent.merge(List.of(method, extent), 1, Integer::sum) >= limitOf(extent)) {
      (extent == Rehearsal.Extent.STOPPED ? closed : atLimit).add(method);
    }
  }

  /** Returns true if a rehearsal of a method has ended in this way. */
  synchronized boolean includes(String method, Rehearsal.Extent extent) {
    return byExtent.containsKey(List.of(method, extent));
  }

  /** Returns true if a method was rehearsed, but no rehearsal has written. */
  synchronized boolean hasOnlyRead(String method) {
    return byVariant.containsKey(method)
        && !includes(method, Rehearsal.Extent.COMPLETE)
        && !includes(method, Rehearsal.Extent.PARTIAL)
        && !includes(method, Rehearsal.Extent.WITHOUT_CHECK);
  }

  /** Returns true if a rehearsal of any method has written, and has left nothing out. */
  synchronized boolean hasCoveredWriter() {
    return hasCoveredWriter;
  }

  /** Ends the rehearsals of a method. */
  synchronized void close(String method) {
    closed.add(method);
  }

  /** Many tests show that a method refuses bad input, and such a call has hardly any effect. */
  private static int limitOf(Rehearsal.Extent extent) {
    return switch (extent) {
      case STOPPED -> 1;
      case READ_ONLY, PARTIAL -> 3;
      case WITHOUT_CHECK, COMPLETE -> 5;
      case THREW -> 20;
    };
  }
}
