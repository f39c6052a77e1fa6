package dev.redflag.pairs;

import dev.redflag.pairs.code.MethodCode;
import dev.redflag.pairs.file.ObjectSet;
import dev.redflag.pairs.file.PairSite;
import dev.redflag.pairs.heap.AllocationSites;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Collects sites by variable, together with the objects that each one may access. */
@NullMarked
final class SiteCollector {
  private final AllocationSites heap;
  private final Map<String, Map<PairSite, BitSet>> byVariable = new TreeMap<>();

  SiteCollector(AllocationSites heap) {
    this.heap = heap;
  }

  /** Adds an instruction that accesses a field or an array element. */
  void addAccess(String variable, PairSite site, MethodCode method) {
    add(
        variable,
        site,
        isRefined(variable) ? heap.ofElement(method, site.name().index(), variable) : new BitSet());
  }

  /** Adds a call of the JDK. */
  void addCall(String variable, PairSite site, MethodCode method, MethodCode.CallSite call) {
    add(
        variable,
        site,
        isRefined(variable) ? heap.ofCall(method, call, variable, site.isWrite()) : new BitSet());
  }

  private void add(String variable, PairSite site, BitSet objects) {
    if (!objects.isEmpty() || !isRefined(variable)) {
      byVariable
          .computeIfAbsent(variable, key -> new LinkedHashMap<>())
          .computeIfAbsent(site, key -> new BitSet())
          .or(objects);
    }
  }

  private boolean isRefined(String variable) {
    return heap.isComplete() && heap.covers(variable);
  }

  /** Returns the sites of each variable, in the order of the variables' names. */
  Map<String, List<PairSite>> sites() {
    Map<String, List<PairSite>> result = new TreeMap<>();
    byVariable.forEach(
        (variable, sites) -> {
          Set<BitSet> distinct = new LinkedHashSet<>(sites.values());
          Map<BitSet, ObjectSet> sets = isRefined(variable) ? heap.distinguish(distinct) : Map.of();
          result.put(
              variable,
              sites.entrySet().stream()
                  .map(e -> e.getKey().withObjects(sets.getOrDefault(e.getValue(), ObjectSet.ANY)))
                  .toList());
        });
    return result;
  }
}
