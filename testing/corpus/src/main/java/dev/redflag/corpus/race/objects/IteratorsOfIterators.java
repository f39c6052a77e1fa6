// row: 65
// variable: java.util.ArrayList
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The iterators of checked lists go by the list's own. */
public class IteratorsOfIterators {
  public static void main(String[] args) throws Exception {
    List<Integer> list = new ArrayList<>(List.of(1, 2));
    List<Integer> checked = Collections.checkedList(list, Integer.class);
    Threads.run(
        () -> {
          checked.iterator().next(); // label: checked
          checked.listIterator(1).next(); // label: listed
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          list.set(0, 4); // race with: checked
          list.set(1, 4); // race with: listed
        });
  }
}
