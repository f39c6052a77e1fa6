package dev.redflag.scan;

import dev.redflag.scan.code.EntryMethods.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The accesses that the walk has seen, by variable. */
final class AccessLog {
  /** The {@link Variable#object} of the elements of an array. */
  static final String ARRAY = "array";

  private static final int MANY = 6;
  private static final double MOST = 2.0 / 3;

  /** The last field of a path or, if a class is given, the state of the object at that path. */
  record Variable(ObjectPath path, @Nullable String object) {}

  /** How a variable is accessed. That alone decides whether two accesses conflict. */
  record Manner(boolean isWrite, Guards guards, Timing timing) {
    Phase phase() {
      return timing.phase();
    }

    boolean isLocked() {
      return !guards.locks().isEmpty();
    }
  }

  final Map<Variable, Map<Manner, List<CallTrace>>> accesses = new LinkedHashMap<>();

  void record(Variable variable, Manner manner, CallTrace trace) {
    if ((manner.phase() != Phase.ALONE || !manner.timing.beside().isEmpty())
        && !variable.path.isRoot()) {
      accesses
          .computeIfAbsent(variable, key -> new LinkedHashMap<>())
          .computeIfAbsent(manner, key -> new ArrayList<>())
          .add(trace);
    }
  }

  /**
   * Returns the shared instances of which operations change many variables, and most, without any
   * lock.
   */
  Set<ObjectPath> mostlyUnguarded() {
    Map<ObjectPath, Integer> changed = new HashMap<>();
    Map<ObjectPath, Integer> unguarded = new HashMap<>();
    accesses.forEach(
        (variable, manners) -> {
          List<Manner> writes =
              manners.keySet().stream()
                  .filter(
                      manner ->
                          manner.isWrite
                              && (manner.isLocked() || manner.phase().compareTo(Phase.SETTING) < 0))
                  .toList();
          if (variable.path.fields.size() == 1 && !writes.isEmpty()) {
            changed.merge(variable.path.root, 1, Integer::sum);
            unguarded.merge(
                variable.path.root,
                writes.stream().allMatch(Manner::isLocked) ? 0 : 1,
                Integer::sum);
          }
        });
    unguarded
        .entrySet()
        .removeIf(
            count ->
                count.getValue() < MANY
                    || count.getValue() <= MOST * changed.getOrDefault(count.getKey(), 0));
    return unguarded.keySet();
  }
}
