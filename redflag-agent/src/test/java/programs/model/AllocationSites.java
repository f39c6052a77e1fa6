package programs.model;

import static programs.model.Scenario.inTurn;

/** Threads write different parts of objects that differ only in their allocation sites. */
public class AllocationSites {
  /** The line that allocates the coarse grid. */
  public static final int GRID_LINE = 11;

  public static void main(String[] args) throws Exception {
    int[][] coarse = new int[2][2];
    int[][] fine = new int[2][2];
    shareCoarseRow(coarse[1]);
    shareFineRow(fine[1]);
    Point point = coarsePoint();
    shareCoarsePoint(point);
    shareFinePoint(point.next);
    shareFinePoint(new Point(0));
  }

  static class Point {
    final Point next;
    int depth;
    int x;
    int y;

    /** Allocates another point before it accesses a field of its own. */
    Point(int more) {
      next = more == 0 ? null : new Point(more - 1);
      depth = more;
    }
  }

  static Point coarsePoint() {
    return new Point(1);
  }

  static void shareCoarsePoint(Point point) throws Exception {
    inTurn(() -> point.x = 1, () -> point.y = 1);
  }

  static void shareFinePoint(Point point) throws Exception {
    inTurn(() -> point.x = 1, () -> point.y = 1);
  }

  static void shareCoarseRow(int[] row) throws Exception {
    inTurn(() -> row[0] = 1, () -> row[1] = 1);
  }

  static void shareFineRow(int[] row) throws Exception {
    inTurn(() -> row[0] = 1, () -> row[1] = 1);
  }
}
