package dev.redflag.pairs;

import dev.redflag.pairs.code.ClassTable;
import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.flow.TypeFlow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The locks, by name, that are held whenever a method is called: of all calls of that name and
 * descriptor on what may be such an object, those that each holds. None where code that is not seen
 * may call it.
 */
final class EntryLocks {
  private final ClassTable table;
  private final TypeFlow flow;

  /** By signature. Equal calls are taken together, because they have the same targets. */
  private final Map<String, Map<MethodCode.Call, List<Caller>>> callers = new HashMap<>();

  /** By method; none is there as long as no call of it was looked at. */
  private final Map<MethodCode, Set<String>> locks = new HashMap<>();

  private record Caller(MethodCode method, Set<String> held) {}

  EntryLocks(ClassTable table, TypeFlow flow) {
    this.table = table;
    this.flow = flow;
    for (MethodCode method : flow.methods()) {
      method
          .heldAtCalls()
          .forEach(
              (call, held) ->
                  callers
                      .computeIfAbsent(call.signature(), s -> new HashMap<>())
                      .computeIfAbsent(call, c -> new ArrayList<>())
                      .add(new Caller(method, held)));
    }
    Set<MethodCode> unseen = flow.calledUnseen();
    Map<MethodCode, List<List<Caller>>> byCallee = new HashMap<>();
    for (MethodCode method : flow.methods()) {
      List<List<Caller>> of = unseen.contains(method) ? List.of() : callersOf(method);
      byCallee.put(method, of);
      if (of.isEmpty()) {
        locks.put(method, Set.of());
      }
    }
    boolean changed = true;
    while (changed) { // sets only shrink
      changed = false;
      Map<List<Caller>, Set<String>> atCalls = new IdentityHashMap<>();
      callers
          .values()
          .forEach(
              calls ->
                  calls
                      .values()
                      .forEach(of -> atCalls.put(of, common(of.stream().map(this::heldBy)))));
      for (Map.Entry<MethodCode, List<List<Caller>>> e : byCallee.entrySet()) {
        Set<String> all = common(e.getValue().stream().map(atCalls::get));
        changed |= all != null && !all.equals(locks.put(e.getKey(), all));
      }
    }
  }

  private List<List<Caller>> callersOf(MethodCode method) {
    String owner = method.owner().name();
    List<List<Caller>> found = new ArrayList<>();
    for (Map.Entry<MethodCode.Call, List<Caller>> call :
        callers.getOrDefault(method.signature(), Map.of()).entrySet()) {
      String named = call.getKey().owner();
      boolean may =
          method.isVirtual()
              ? flow.mayBeBoth(named, owner)
              : table.supertypes(named).contains(owner);
      if (may) {
        found.add(call.getValue());
      }
    }
    return found;
  }

  /** Returns the locks at a call, or null if its method has not been called yet. */
  private Set<String> heldBy(Caller caller) {
    Set<String> outer = locks.get(caller.method());
    return outer == null ? null : union(outer, caller.held());
  }

  /** Returns the intersection of the sets that are not null, or null if there is none. */
  private static Set<String> common(Stream<Set<String>> sets) {
    return sets.filter(Objects::nonNull)
        .reduce(
            (one, other) ->
                one.isEmpty()
                    ? one
                    : one.stream().filter(other::contains).collect(Collectors.toSet()))
        .orElse(null);
  }

  private static Set<String> union(Set<String> one, Set<String> other) {
    if (one.isEmpty() || other.isEmpty()) {
      return one.isEmpty() ? other : one;
    }
    Set<String> all = new HashSet<>(one);
    all.addAll(other);
    return all;
  }

  /** Those that are held where a method holds some itself. */
  Set<String> at(MethodCode method, Set<String> held) {
    return union(locks.getOrDefault(method, Set.of()), held);
  }
}
