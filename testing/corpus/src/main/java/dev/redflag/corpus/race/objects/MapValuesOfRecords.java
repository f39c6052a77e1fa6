// row: 65
// variable: java.util.HashMap
// variable: java.util.LinkedHashMap
package dev.redflag.corpus.race.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Values under one key, which compares its fields, or other code besides. */
public class MapValuesOfRecords {
  record Point(int x, int y) {}

  record Named(String name, Object key) {}

  static class Pair {
    private final Object first;
    private final long second;

    Pair(Object first, long second) {
      this.first = first;
      this.second = second;
    }

    @Override
    public boolean equals(Object o) {
      return o instanceof Pair other
          && Objects.equals(first, other.first)
          && second == other.second;
    }

    @Override
    public int hashCode() {
      return Objects.hash(first, second);
    }
  }

  static final class Twins extends Pair {
    Twins(Object both) {
      super(both, 2);
    }
  }

  /** Compared by other code than the class that it extends. */
  static final class Checked extends Pair {
    Checked(Object both) {
      super(both, 2);
    }

    @Override
    public boolean equals(Object o) {
      System.identityHashCode(o);
      return super.equals(o);
    }

    @Override
    public int hashCode() {
      return super.hashCode();
    }
  }

  static final Map<Point, String> points = new HashMap<>();
  static final Map<Point, String> entries = new HashMap<>();
  static final Map<Named, String> named = new LinkedHashMap<>();
  static final Map<Named, String> lists = new HashMap<>();
  static final Map<Pair, String> pairs = new HashMap<>();
  static final Map<Pair, String> checked = new HashMap<>();
  static final Map<Object, String> either = new HashMap<>();
  static final Map<Object, String> other = new HashMap<>();

  public static void main(String[] args) throws Exception {
    for (int i = 0; i < 40; i++) {
      points.put(new Point(i, 100 - 31 * i), "1"); // all of one hash
      entries.put(new Point(i, 1), "1");
      named.put(new Named("a" + i, new Point(i, i)), "1");
      lists.put(new Named("a", new ArrayList<>(List.of(i))), "1");
      pairs.put(new Twins(i), "1");
      checked.put(new Checked(i), "1");
      either.put(new Pair(i, 2), "1");
      other.put(new Checked(i), "1");
    }
    Threads.run(
        () -> {
          points.put(new Point(20, 100 - 31 * 20), "2"); // label: point
          entries.put(new Point(5, 1), "2"); // label: entry
          named.replace(new Named("a7", new Point(7, 7)), "2"); // label: named
          lists.put(new Named("a", List.of(3)), "2"); // label: list
          pairs.put(new Twins(3), "2"); // label: pair
          checked.put(new Pair(3, 2), "2"); // label: checked
          either.put(new Pair(3, 2), "2"); // label: either
          other.put(new Twins(3), "2"); // label: other
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          points.get(new Point(20, 100 - 31 * 20)); // race with: point
          for (Map.Entry<Point, String> entry : entries.entrySet()) {
            entry.getValue(); // race with: entry
          }
          named.merge(new Named("a7", new Point(7, 7)), "3", String::concat); // race with: named
          lists.get(new Named("a", List.of(3))); // race with: list
          pairs.get(new Pair(3, 2)); // race with: pair
          checked.values().forEach(String::length); // race with: checked
          either.put(new Checked(3), "3"); // race with: either
          other.put(new Checked(3), "3"); // race with: other
        });
  }
}
