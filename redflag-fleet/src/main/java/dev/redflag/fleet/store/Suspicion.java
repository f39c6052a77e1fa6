package dev.redflag.fleet.store;

import dev.redflag.analysis.pairs.PairSite;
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
 * if its code has changed since the previous version, if the analysis found no lock that both sites
 * hold, and if both sites write.
 */
@NullMarked
final class Suspicion {
  private static final int CHANGED = 256;
  private static final int NO_COMMON_LOCK = 64;
  private static final int TWO_WRITES = 4;

  private final Set<String> changedClasses;

  /** How many pairs have been weighed, by variable and level of suspicion. */
  private final Map<List<Object>, Integer> weighed = new HashMap<>();

  private Suspicion(Set<String> changedClasses) {
    this.changedClasses = changedClasses;
  }

  static Suspicion of(VersionTable versions, VersionKey key) throws SQLException {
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
    return new Suspicion(changed);
  }

  /**
   * The weight falls with the number of pairs that a variable already has, so that one variable
   * cannot fill the queue.
   */
  long weigh(String variable, PairSite one, PairSite other) {
    int level = 0;
    if (changedClasses.contains(one.name().className())
        || changedClasses.contains(other.name().className())) {
      level += CHANGED;
    }
    if (Collections.disjoint(one.locks(), other.locks())) {
      level += NO_COMMON_LOCK;
    }
    if (one.isWrite() && other.isWrite()) {
      level += TWO_WRITES;
    }
    int ordinal = weighed.merge(List.of(variable, level), 1, Integer::sum);
    return (long) level + Integer.numberOfLeadingZeros(ordinal);
  }
}
