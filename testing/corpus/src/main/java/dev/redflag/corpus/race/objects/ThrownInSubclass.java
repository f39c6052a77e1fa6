// row: 65
// variable: java.util.HashSet
// variable: java.util.LinkedHashSet
// variable: java.util.TreeSet
// variable: java.util.ArrayDeque
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;

/** Calls that throw midway on collections of the program whose superclasses keep no size. */
public class ThrownInSubclass {
  static final class Hashed extends HashSet<Integer> {
    private static final long serialVersionUID = 1L;

    boolean isOdd() {
      return size() % 2 != 0;
    }
  }

  static final class Linked extends LinkedHashSet<Integer> {
    private static final long serialVersionUID = 1L;
  }

  static final class Sorted extends TreeSet<Integer> {
    private static final long serialVersionUID = 1L;
  }

  static final class Queued extends ArrayDeque<Integer> {
    private static final long serialVersionUID = 1L;
  }

  static final Hashed hashed = new Hashed();
  static final Linked linked = new Linked();
  static final Sorted sorted = new Sorted();
  static final Queued queued = new Queued();

  private static boolean isOne(int i) {
    if (i == 2) {
      throw new IllegalStateException("as expected");
    }
    return i == 1;
  }

  public static void main(String[] args) throws Exception {
    hashed.addAll(List.of(1, 2));
    linked.addAll(List.of(1, 2));
    Threads.run(
        () -> {
          try {
            hashed.removeIf(ThrownInSubclass::isOne); // label: hashed
          } catch (IllegalStateException expected) {
            System.out.println(expected.getMessage());
          }
          try {
            linked.removeIf(ThrownInSubclass::isOne); // label: linked
          } catch (IllegalStateException expected) {
            System.out.println(expected.getMessage());
          }
          try {
            sorted.addAll(Arrays.asList(1, null)); // label: sorted
          } catch (NullPointerException expected) {
            System.out.println("no null");
          }
          try {
            queued.addAll(Arrays.asList(1, null)); // label: queued
          } catch (NullPointerException expected) {
            System.out.println("no null");
          }
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          boolean seen = hashed.contains(2); // race with: hashed
          seen |= linked.isEmpty(); // race with: linked
          seen |= sorted.contains(1); // race with: sorted
          seen |= queued.isEmpty(); // race with: queued
        });
  }
}
