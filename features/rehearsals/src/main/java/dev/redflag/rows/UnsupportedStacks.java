package dev.redflag.rows;

import org.jspecify.annotations.Nullable;

/** Recognizes, from the classes that load, the ways to a database that cannot be rehearsed. */
final class UnsupportedStacks {
  private volatile @Nullable String obstacle;
  private volatile boolean usesR2dbc;

  /** Notes a class, given the internal names of its direct interfaces. */
  void onClassLoad(String... interfaces) {
    for (String type : interfaces) {
      if (type.equals("io/r2dbc/spi/Statement")) {
        usesR2dbc = true;
      }
    }
  }

  /**
   * Notes a class of a driver, a pool or a JTA manager without hooks, through which a call could
   * commit.
   */
  void onUninstrumented(String className) {
    obstacle = className + " could not be instrumented";
  }

  /** Returns why no call may be rehearsed, as a clause, or null. */
  @Nullable String obstacle() {
    return obstacle;
  }

  /** Returns what keeps some or all of the program's statements from rehearsals, as a clause. */
  @Nullable String gap() {
    return usesR2dbc ? "the application uses R2DBC" : obstacle;
  }
}
