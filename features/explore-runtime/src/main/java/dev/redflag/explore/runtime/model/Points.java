package dev.redflag.explore.runtime.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The table of all points that have been reached. Lookups take no lock. */
public final class Points {
  /** Open addressing. A reader that misses a new entry finds it again under the lock. */
  private static volatile @Nullable Point[] table = new Point[1 << 10];

  /** Guarded by the {@link SchedulerLock}. */
  private static int count;

  /** Guarded by the {@link SchedulerLock}. */
  private static Set<String> racy = Set.of();

  private static volatile boolean anyRacy;

  private Points() {}

  /** Returns the point that a constant names. */
  public static Point of(String text) {
    @Nullable Point[] points = table;
    Point point = points[slot(points, text)];
    return (point != null && point.text.equals(text)) ? point : add(text);
  }

  /** Returns the points that have been reached. */
  public static List<Point> all() {
    List<Point> all = new ArrayList<>();
    for (Point point : table) {
      if (point != null) {
        all.add(point);
      }
    }
    return all;
  }

  /** Returns false if no plain access is a scheduling point. */
  public static boolean anyRacy() {
    return anyRacy;
  }

  /** Makes the plain accesses with these {@linkplain Point#trigger triggers} scheduling points. */
  public static void setRacy(Set<String> triggers) {
    Set<String> wanted = Set.copyOf(triggers);
    SchedulerLock.lock();
    try {
      if (!wanted.equals(racy)) {
        racy = wanted;
        anyRacy = !wanted.isEmpty();
        for (Point point : table) {
          if (point != null) {
            point.racy = wanted.contains(point.trigger);
          }
        }
      }
    } finally {
      SchedulerLock.unlock();
    }
  }

  private static int slot(@Nullable Point[] points, String text) {
    int mask = points.length - 1;
    int slot = ((text.hashCode() * 0x9E3779B9) >>> 8) & mask;
    for (Point there = points[slot]; there != null; there = points[slot]) {
      if (there.text.equals(text)) {
        break;
      }
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private static Point add(String text) {
    SchedulerLock.lock();
    try {
      Point point = table[slot(table, text)];
      if (point == null) {
        if (count >= table.length / 2) {
          grow();
        }
        point = new Point(++count, text);
        point.racy = racy.contains(point.trigger);
        @Nullable Point[] points = table;
        points[slot(points, text)] = point;
      }
      return point;
    } finally {
      SchedulerLock.unlock();
    }
  }

  private static void grow() {
    @Nullable Point[] larger = new Point[table.length * 2];
    for (Point point : table) {
      if (point != null) {
        larger[slot(larger, point.text)] = point;
      }
    }
    table = larger;
  }
}
