// row: 65
// variable: java.util.ArrayList
// variable: java.util.HashMap
// variable: java.util.HashSet
// variable: java.util.TreeMap
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;

/** Collections that never change, or are thread-safe, are compared with one that is neither. */
public class ComparedWithConstant {
  static final List<Integer> ONE = List.of(1);
  static final List<Integer> list = new ArrayList<>(ONE);
  static final List<Integer> longer = new ArrayList<>(List.of(1, 2));
  static final List<Integer> element = new ArrayList<>(ONE);
  static final List<Integer> empty = new ArrayList<>();
  static final List<Integer> single = new ArrayList<>(ONE);
  static final List<Integer> copies = new ArrayList<>(ONE);
  static final List<Integer> wrapped = new ArrayList<>(ONE);
  static final List<Integer> field = new ArrayList<>(ONE);
  static final List<Integer> behind = new ArrayList<>(ONE);
  static final List<Integer> copied = new ArrayList<>(ONE);
  static final Set<Integer> set = new HashSet<>(Set.of(1, 2, 3));
  static final Set<Integer> noSet = new HashSet<>();
  static final Set<Integer> sorted = new HashSet<>();
  static final Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1));
  static final Map<Integer, Integer> value = new TreeMap<>(Map.of(1, 1));
  static final Map<Integer, Integer> shared = new HashMap<>(Map.of(1, 1));

  public static void main(String[] args) throws Exception {
    List<Integer> view = Collections.unmodifiableList(behind);
    Map<Integer, Integer> concurrent = new ConcurrentHashMap<>(Map.of(1, 1));
    Set<Integer> skipList = new ConcurrentSkipListSet<>();
    List<Integer> copyOnWrite = new CopyOnWriteArrayList<>(ONE);
    Threads.run(
        () -> {
          List.of(1).equals(list); // label: list
          List.of(2, 3, 4).equals(longer); // label: longer
          List.of(1).equals(element); // label: element
          Collections.emptyList().equals(empty); // label: empty
          Collections.singletonList(1).equals(single); // label: single
          Collections.nCopies(1, 1).equals(copies); // label: copies
          Collections.unmodifiableList(ONE).equals(wrapped); // label: wrapped
          Objects.equals(ONE, field); // label: field
          List.of(1).equals(view); // label: behind
          copyOnWrite.equals(copied); // label: copied
          Set.of(1).equals(set); // label: set
          Collections.emptySet().equals(noSet); // label: no set
          skipList.equals(sorted); // label: sorted
          Map.of(1, 1).equals(map); // label: map
          Map.of(1, 1).equals(value); // label: value
          concurrent.equals(shared); // label: shared
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          list.add(2); // race with: list
          longer.add(2); // race with: longer
          element.set(0, 2); // race with: element
          empty.add(2); // race with: empty
          single.add(2); // race with: single
          copies.add(2); // race with: copies
          wrapped.add(2); // race with: wrapped
          field.add(2); // race with: field
          behind.add(2); // race with: behind
          copied.add(2); // race with: copied
          set.add(4); // race with: set
          noSet.add(2); // race with: no set
          sorted.add(2); // race with: sorted
          map.put(2, 2); // race with: map
          value.put(1, 2); // race with: value
          shared.put(2, 2); // race with: shared
        });
  }
}
