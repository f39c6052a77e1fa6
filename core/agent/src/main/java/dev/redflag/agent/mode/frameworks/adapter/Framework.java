package dev.redflag.agent.mode.frameworks.adapter;

import dev.redflag.instrument.tests.InterceptionPoint;

/** The test frameworks. A test's id holds the name of its constant. */
public enum Framework {
  /** The JUnit Platform. */
  JUPITER,
  /** JUnit 3 and 4. */
  JUNIT4,
  TESTNG,
  /** The points that belong to no single framework. */
  ANY;

  /** Returns the framework of a point, whose name starts with that of its framework. */
  public static Framework of(InterceptionPoint point) {
    String name = point.name();
    if (name.startsWith("TESTNG")) {
      return TESTNG;
    } else if (name.startsWith("JUNIT")) {
      return JUNIT4;
    }
    return (name.startsWith("PLATFORM") || name.startsWith("JUPITER")) ? JUPITER : ANY;
  }
}
