package dev.redflag.explore.search;

import dev.redflag.analysis.explore.TestPath;
import dev.redflag.explore.runtime.schedule.Outcome;
import dev.redflag.explore.runtime.schedule.Settings;
import dev.redflag.explore.runtime.strategy.Strategy;
import java.util.List;
import java.util.Objects;

/** A program or a test that can run many times. */
public interface Subject {
  /** Returns the name of the main class or the test. */
  String name();

  /** Returns true if each run starts from a fresh state, and its threads end with it. */
  boolean isProgram();

  /** Returns the loader that has the class files of the code under test. */
  default ClassLoader loader() {
    return Objects.requireNonNullElse(
        Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
  }

  /** Runs one schedule. The caller has the detector's hooks on. */
  Outcome run(Settings settings, Strategy strategy);

  /** Returns the last lines that the latest schedule printed, if they were captured. */
  List<String> output();

  /** Returns the tests that a replay must run, of which the subject is the last. */
  default List<TestPath> tests() {
    return List.of();
  }

  /**
   * Returns true if code has reached a second copy of the program's classes, as the JDK does
   * through the system class loader. A failure may then be caused by that copy.
   */
  default boolean hasSecondCopy() {
    return false;
  }

  /** Returns true if the subject has skipped itself, for example by a failed assumption. */
  default boolean isSkipped() {
    return false;
  }
}
