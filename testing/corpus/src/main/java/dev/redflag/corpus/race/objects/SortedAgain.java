// row: 65
// variable: java.util.ArrayList
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Calls that leave the elements as they are, but count a modification, which iterators check. */
public class SortedAgain {
  static final List<String> sorted = new ArrayList<>(List.of("a", "b"));
  static final List<String> extended = new ArrayList<>(List.of("a", "b"));
  static final List<String> wrapped = new ArrayList<>(List.of("a", "b"));

  public static void main(String[] args) throws Exception {
    Threads.run(
        () -> {
          Collections.sort(sorted); // label: sorted
          extended.addAll(List.of()); // label: extended
          Collections.synchronizedList(wrapped).sort(null); // label: wrapped
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          sorted.sort(null); // race with: sorted
          extended.forEach(element -> {}); // race with: extended
          wrapped.forEach(element -> {}); // race with: wrapped
        });
  }
}
