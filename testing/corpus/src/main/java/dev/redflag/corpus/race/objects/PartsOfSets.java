// row: 65
// variable: java.util.TreeSet
// variable: java.util.HashSet
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.HashSet;
import java.util.Iterator;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Parts of a sorted set are sets themselves, and share its state; so do iterators of sets. */
public class PartsOfSets {
  static final TreeSet<Integer> turned = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> first = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> two = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> nested = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> walked = new TreeSet<>(Set.of(1, 2));
  static final TreeSet<Integer> read = new TreeSet<>(Set.of(1, 2));
  static final Set<Integer> hashed = new HashSet<>(Set.of(1, 2));

  public static void main(String[] args) throws Exception {
    NavigableSet<Integer> descending = turned.descendingSet();
    SortedSet<Integer> head = first.headSet(10);
    SortedSet<Integer> one = two.subSet(0, 10);
    SortedSet<Integer> other = two.tailSet(0);
    NavigableSet<Integer> inner = nested.tailSet(0, true).descendingSet().headSet(0, false);
    Iterator<Integer> iterator = walked.iterator();
    Iterator<Integer> ofHashed = hashed.iterator();
    Threads.run(
        () -> {
          descending.add(3); // label: turned
          head.remove(1); // label: first
          one.add(4); // label: one
          inner.add(5); // label: inner
          iterator.next(); // label: walked
          read.headSet(10).contains(1); // label: read
          ofHashed.next(); // label: hashed
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          turned.add(4); // race with: turned
          first.size(); // race with: first
          other.contains(1); // race with: one
          nested.contains(1); // race with: inner
          walked.add(7); // race with: walked
          read.add(7); // race with: read
          hashed.add(7); // race with: hashed
        });
  }
}
