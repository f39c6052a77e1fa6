// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.HashSet;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Parts of sorted sets that are read, guarded by one lock, or parts of copies. */
public class PartsOfSets {
  static final TreeSet<Integer> read = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> guarded = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> copied = new TreeSet<>(Set.of(1, 2));
  static final Set<Integer> hashed = new HashSet<>(Set.of(1, 2));

  public static void main(String[] args) throws Exception {
    NavigableSet<Integer> descending = read.descendingSet();
    SortedSet<Integer> head = guarded.headSet(10);
    SortedSet<Integer> copy = new TreeSet<>(copied).headSet(10);
    SortedSet<Integer> none = read.headSet(0);
    Iterator<Integer> iterator = hashed.iterator();
    Iterator<Integer> ofRead = read.iterator();
    Threads.run(
        () -> {
          descending.contains(1);
          descending.add(1); // which is there
          none.size();
          synchronized (guarded) {
            head.add(3);
          }
          copy.add(3);
          iterator.next();
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          synchronized (guarded) {
            for (int i : guarded.descendingSet()) {
              assert i > 0;
            }
            guarded.tailSet(0).clear();
          }
          read.add(2);
          ofRead.next();
          copied.size();
          hashed.contains(1);
        });
  }
}
