package dev.redflag.scan;

import dev.redflag.scan.code.EntryMethods.Phase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The accesses that the walk has seen, by variable. */
final class AccessLog {
  /** The {@link Variable#object} of the elements of an array. */
  static final String ARRAY = "array";

  /** The last field of a path or, if a class is given, the state of the object at that path. */
  record Variable(ObjectPath path, @Nullable String object) {}

  /** How a variable is accessed. That alone decides whether two accesses conflict. */
  record Manner(boolean isWrite, Guards guards, Phase phase) {}

  final Map<Variable, Map<Manner, List<CallTrace>>> accesses = new LinkedHashMap<>();

  void record(Variable variable, Manner manner, CallTrace trace) {
    if (manner.phase != Phase.ALONE && !variable.path.isRoot()) {
      accesses
          .computeIfAbsent(variable, key -> new LinkedHashMap<>())
          .computeIfAbsent(manner, key -> new ArrayList<>())
          .add(trace);
    }
  }
}
