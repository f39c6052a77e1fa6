// row: 65
package dev.redflag.corpus.norace.objects;

import dev.redflag.corpus.Threads;
import dev.redflag.invisible.Barrier;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Values under other keys, of classes that compare their fields, some of one hash. */
public class MapValuesOfRecords {
  record Point(int x, int y) {}

  record Named(String name, Object key) {}

  /** As it is written by hand, for objects of one class. */
  static class Range {
    private final int from;
    private final String unit;
    private final Object remark = new StringBuilder("not compared");

    Range(int from, String unit) {
      this.from = from;
      this.unit = unit;
    }

    @Override
    public boolean equals(Object o) {
      if (this == o) {
        return true;
      }
      if (o == null || getClass() != o.getClass()) {
        return false;
      }
      Range other = (Range) o;
      return from == other.from && (unit != null ? unit.equals(other.unit) : other.unit == null);
    }

    @Override
    public int hashCode() {
      return 31 * from + (unit != null ? unit.hashCode() : 0);
    }

    @Override
    public String toString() {
      return from + unit + remark;
    }
  }

  /** The same, by methods of the JDK, which no subclass overrides. */
  static class Pair {
    private final Object first;
    private final long second;

    Pair(Object first, long second) {
      this.first = first;
      this.second = second;
    }

    @Override
    public final boolean equals(Object o) {
      return o instanceof Pair other
          && Objects.equals(first, other.first)
          && second == other.second;
    }

    @Override
    public final int hashCode() {
      return Objects.hash(first, second);
    }
  }

  /** Equal to pairs of its own kind and of the one above it. */
  static final class Twins extends Pair {
    Twins(Object both) {
      super(both, 2);
    }
  }

  static final Map<Point, String> points = new HashMap<>();
  static final Map<Named, String> named = new LinkedHashMap<>();
  static final Map<Range, String> ranges = new HashMap<>();
  static final Map<Pair, String> pairs = new HashMap<>();
  static final Map<Object, String> mixed = new HashMap<>();

  public static void main(String[] args) throws Exception {
    for (int i = 0; i < 40; i++) {
      points.put(new Point(i, 100 - 31 * i), "1"); // all of one hash
      named.put(new Named("a" + i, i % 2 == 0 ? new Point(i, i) : null), "1");
      ranges.put(new Range(i, "m"), "1");
      pairs.put(i == 7 ? new Twins("x") : new Pair(new Named("x", i), i), "1");
      mixed.put(i % 2 == 0 ? new Point(0, i) : (Object) i, "1");
    }
    Threads.run(
        () -> {
          for (int i = 0; i < 40; i += 2) {
            points.put(new Point(i, 100 - 31 * i), "2");
            named.merge(new Named("a" + i, new Point(i, i)), "2", String::concat);
            ranges.replace(new Range(i, "m"), "2");
            pairs.compute(new Pair(new Named("x", i), i), (key, value) -> "2");
            mixed.put(new Point(0, i), "2");
          }
          points.get(new Point(1, 1)); // is not there
          Barrier.signal(1);
        },
        () -> {
          Barrier.await(1);
          for (int i = 1; i < 40; i += 2) {
            points.get(new Point(i, 100 - 31 * i));
            named.put(new Named("a" + i, null), "3");
            ranges.getOrDefault(new Range(i, "m"), "3");
            pairs.get(i == 7 ? new Pair("x", 2) : new Pair(new Named("x", i), i));
            mixed.get(i);
          }
          for (Map.Entry<Point, String> entry : points.entrySet()) {
            if (entry.getKey().x() % 2 != 0) {
              entry.setValue("3");
            }
          }
        });
  }
}
