package dev.redflag.fleet.store;

import dev.redflag.pairs.file.PairSite;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Gives each candidate pair its weight in the queue. In order of importance, a pair is suspicious
 * if its code has changed since the previous version, if both sites are hot, if the analysis found
 * no lock that both sites hold, and if both write. A hot, unlocked pair in a method that reads and
 * writes the variable is urgent, and precedes all others.
 */
@NullMarked
final class Suspicion {
  /** The least weight of a pair that is hot, unlocked and in an updating method all at once. */
  static final int URGENT = 512;

  private static final int CHANGED = 256;
  private static final int HOT = 128;
  private static final int NO_COMMON_LOCK = 64;
  private static final int TWO_WRITES = 4;

  private final Set<String> changedClasses;
  private final Set<String> hotSites;

  /** How many pairs have been weighed, by variable and level of suspicion. */
  private final Map<List<Object>, Integer> weighed = new HashMap<>();

  private Suspicion(Set<String> changedClasses, Set<String> hotSites) {
    this.hotSites = hotSites;
    this.changedClasses = changedClasses;
  }

  static Suspicion of(VersionTable versions, VersionKey key, Set<String> hotSites)
      throws SQLException {
    VersionKey old = versions.predecessor(key);
    Set<String> changed = new HashSet<>();
    if (old != null) {
      Map<String, Long> before = versions.classDigests(old);
      versions
          .classDigests(key)
          .forEach(
              (name, digest) -> {
                if (!digest.equals(before.get(name))) {
                  changed.add(name);
                }
              });
    }
    return new Suspicion(changed, hotSites);
  }

  /** Returns the methods that both read and write a variable, as caches and counters do. */
  static Set<String> updatingMethods(List<PairSite> sites) {
    Set<String> reading = new HashSet<>();
    Set<String> writing = new HashSet<>();
    sites.forEach(site -> (site.isWrite() ? writing : reading).add(methodOf(site)));
    writing.retainAll(reading);
    return writing;
  }

  private static String methodOf(PairSite site) {
    return site.name().className() + '.' + site.name().method();
  }

  /**
   * The weight falls with the number of pairs that a variable already has, so that one variable
   * cannot fill the queue.
   *
   * @param escaped whether the escape analysis has seen the pair. If not, it comes after all such
   *     pairs, unless it is hot or has changed.
   */
  long weigh(
      String variable, PairSite one, PairSite other, Set<String> updatingMethods, boolean escaped) {
    int level = 0;
    if (changedClasses.contains(one.name().className())
        || changedClasses.contains(other.name().className())) {
      level += CHANGED;
    }
    boolean hot =
        hotSites.contains(one.name().toString()) && hotSites.contains(other.name().toString());
    boolean unlocked = Collections.disjoint(one.locks(), other.locks());
    boolean update =
        methodOf(one).equals(methodOf(other)) && updatingMethods.contains(methodOf(one));
    level += (hot ? HOT : 0) + (unlocked ? NO_COMMON_LOCK : 0);
    if (hot && unlocked && update) {
      level += URGENT;
    }
    if (one.isWrite() && other.isWrite()) {
      level += TWO_WRITES;
    }
    if (!escaped && level < HOT) {
      level -= HOT;
    }
    int ordinal = weighed.merge(List.of(variable, level), 1, Integer::sum);
    return (long) level + Integer.numberOfLeadingZeros(ordinal);
  }
}
