// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;

/** Comparisons that look at a class alone, that only read, or that are made under a lock. */
public class ComparedWithConstant {
  static final List<Integer> ONE = List.of(1);
  static final List<Integer> list = new ArrayList<>(ONE);
  static final Set<Integer> set = new HashSet<>(Set.of(1));
  static final Map<Integer, Integer> map = new HashMap<>(Map.of(1, 1));
  static final List<Integer> read = new ArrayList<>(ONE);
  static final List<Integer> guarded = new ArrayList<>(ONE);
  static final List<Integer> vector = new Vector<>(ONE);
  static final List<Integer> byVector = new ArrayList<>(ONE);

  public static void main(String[] args) throws Exception {
    Collection<Integer> bag = Collections.unmodifiableCollection(list);
    Map<Integer, Integer> concurrent = new ConcurrentHashMap<>(Map.of(1, 1));
    Threads.run(
        () -> {
          List.of(1).equals(set); // of another kind
          Set.of(1).equals(list);
          Map.of(1, 1).equals(set);
          concurrent.equals(list);
          Collections.emptyList().equals(map);
          Objects.equals(ONE, map);
          Objects.equals(ONE, ONE);
          List.of(1).equals(bag);
          List.of(1).equals(read);
          synchronized (guarded) {
            List.of(1).equals(guarded);
          }
          vector.equals(byVector); // which locks itself
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          list.add(2);
          set.add(2);
          map.put(2, 2);
          List.of(1).equals(read);
          synchronized (guarded) {
            guarded.add(2);
          }
          synchronized (vector) {
            byVector.add(2);
          }
        });
  }
}
