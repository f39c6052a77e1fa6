// row: 65
// variable: java.util.ArrayList
// variable: java.util.HashMap
// variable: java.util.Iterator
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** A loop reads what it goes through, and its iterator may be another thread's too. */
public class LoopIterators {
  /** Hands the same iterator to all. */
  @SuppressWarnings("serial")
  static final class Once extends ArrayList<Integer> {
    final transient Iterator<Integer> only = List.of(1, 2, 3).iterator();

    @Override
    public Iterator<Integer> iterator() {
      return only;
    }
  }

  public static void main(String[] args) throws Exception {
    List<Integer> list = new ArrayList<>(List.of(1, 2));
    List<Integer> wrapped = new ArrayList<>(List.of(1, 2));
    Map<Integer, Integer> map = new HashMap<>(Map.of(1, 2));
    Once plain = new Once();
    Once behind = new Once();
    Threads.run(
        () -> {
          int sum = list.get(0) + map.size();
          for (int element : list) { // label: element
            sum += element;
          }
          for (int element : Collections.unmodifiableList(wrapped)) { // label: wrapped
            sum += element;
          }
          for (int value : map.values()) { // label: value
            sum += value;
          }
          for (List<Integer> either : List.of(List.of(1), plain)) {
            sum += either.iterator().next(); // label: plain
          }
          sum += Collections.unmodifiableList(behind).iterator().next(); // label: behind
          assert sum == 13;
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          list.set(1, 3); // race with: element
          wrapped.set(1, 3); // race with: wrapped
          map.put(1, 3); // race with: value
          plain.only.next(); // race with: plain
          behind.only.next(); // race with: behind
        });
  }
}
