package dev.redflag.pairs.heap;

import dev.redflag.pairs.file.ObjectSet;
import dev.redflag.pairs.heap.HeapObject.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Numbers the objects of one variable so that two sites share a number exactly if they may access
 * the same object. An object needs no number if all its sites also share another object.
 */
@NullMarked
final class ObjectNumbering {
  private ObjectNumbering() {}

  /** Returns the numbers for each of the sets of heap objects that the variable's sites access. */
  static Map<BitSet, ObjectSet> of(PointsToGraph graph, Set<BitSet> accessedSets) {
    List<BitSet> sets = List.copyOf(accessedSets);
    List<BitSet> groups = numberLargest(aliasGroups(graph, sets), sets.size());
    boolean isOneObject = groups.stream().mapToInt(BitSet::length).max().orElse(0) == 1;
    Map<BitSet, ObjectSet> result = new HashMap<>();
    for (int set = 0; set < sets.size(); set++) {
      BitSet numbers = new BitSet();
      // If the numbers run out, objects share one, which only adds pairs.
      groups.get(set).stream().forEach(number -> numbers.set(number % ObjectSet.LIMIT));
      result.put(sets.get(set), isOneObject ? ObjectSet.ANY : ObjectSet.of(numbers));
    }
    return result;
  }

  /** Returns, for each possible run-time object, the indices of the sets that may contain it. */
  private static Set<BitSet> aliasGroups(PointsToGraph graph, List<BitSet> sets) {
    Map<Integer, BitSet> users = new TreeMap<>();
    for (int i = 0; i < sets.size(); i++) {
      int set = i;
      sets.get(i).stream().forEach(o -> users.computeIfAbsent(o, key -> new BitSet()).set(set));
    }
    Map<String, BitSet> outside = new TreeMap<>();
    users.forEach(
        (object, group) -> {
          if (graph.get(object).isOutside()) {
            outside.put(graph.get(object).type(), group);
          }
        });
    Set<BitSet> groups = new LinkedHashSet<>();
    for (int object = 0; object < graph.size(); object++) {
      HeapObject known = graph.get(object);
      BitSet group = (BitSet) users.getOrDefault(object, new BitSet()).clone();
      if (known.isOutside() ? !group.isEmpty() : graph.leaked.objects.get(object)) {
        addGroups(graph.types, known, group, outside, groups);
      } else {
        groups.add(group);
      }
    }
    groups.remove(new BitSet());
    return groups;
  }

  /** Adds the groups of an object that unanalyzed code may return under various types. */
  private static void addGroups(
      ContainerTypes types,
      HeapObject object,
      BitSet group,
      Map<String, BitSet> outside,
      Set<BitSet> groups) {
    List<BitSet> possible = new ArrayList<>();
    outside.forEach(
        (type, users) -> {
          if (types.isSubtype(object.type(), type)) {
            group.or(users);
          } else if (object.kind() != Kind.EXACT && types.overlap(object.type(), type)) {
            possible.add(users);
          }
        });
    groups.add(group);
    for (BitSet users : possible) {
      BitSet both = (BitSet) group.clone();
      both.or(users);
      groups.add(both);
    }
  }

  /** Numbers the groups that lie in no larger one, and returns the numbers of each set's groups. */
  private static List<BitSet> numberLargest(Set<BitSet> groups, int sets) {
    List<BitSet> numbers = Stream.generate(BitSet::new).limit(sets).toList();
    List<BitSet> largestFirst = new ArrayList<>(groups);
    largestFirst.sort(Comparator.comparingInt(BitSet::cardinality).reversed());
    int next = 0;
    for (BitSet group : largestFirst) {
      BitSet supersets = new BitSet();
      supersets.set(0, next);
      for (int set = group.nextSetBit(0);
          set >= 0 && !supersets.isEmpty();
          set = group.nextSetBit(set + 1)) {
        supersets.and(numbers.get(set));
      }
      if (supersets.isEmpty()) {
        int number = next++;
        group.stream().forEach(set -> numbers.get(set).set(number));
      }
    }
    return numbers;
  }
}
