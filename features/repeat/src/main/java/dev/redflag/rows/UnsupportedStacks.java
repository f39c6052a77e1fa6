package dev.redflag.rows;

import org.jspecify.annotations.Nullable;

/** Recognizes, from the classes that load, the ways to a database that cannot be rehearsed. */
final class UnsupportedStacks {
  private volatile @Nullable String obstacle;
  private volatile boolean usesR2dbc;

  /** Notes a class, given the internal names of its direct interfaces. */
  void onClassLoad(String className, String... interfaces) {
    for (String type : interfaces) {
      if (type.equals("io/r2dbc/spi/Statement")) {
        usesR2dbc = true;
      }
      // A transaction manager would commit the real connection. These two have only adapters.
      if ((type.equals("javax/transaction/TransactionManager")
              || type.equals("jakarta/transaction/TransactionManager"))
          && !className.startsWith("org.springframework.")
          && !className.startsWith("org.hibernate.")) {
        obstacle = "the application uses JTA";
      }
    }
  }

  /** Notes a class of a driver or a pool without hooks, through which a call could commit. */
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
