package dev.redflag.agent.tests;

import dev.redflag.analysis.explore.TestPath;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A test or a container of tests, as features see it. Each framework's adapter implements this. */
public interface TestNode {
  /** Returns the framework's own object, which is the same from the start of a test to its end. */
  Object source();

  /** Describes a test. Call this once for each execution. */
  FoundTest find(TestIds ids);

  default boolean isTest() {
    return true;
  }

  /** Returns true for a test, and for a method that creates tests. */
  default boolean isMethod() {
    return true;
  }

  /** Returns true for a test class that no other class encloses. */
  default boolean isOutermostClass() {
    return false;
  }

  /** Returns true if this node is, or may contain, one of some tests. */
  default boolean leadsTo(List<TestPath> tests, TestIds ids) {
    return true;
  }

  /** Returns true if a test is known before it starts, so that it can be skipped or run early. */
  default boolean isKnownEarly() {
    return false;
  }

  /**
   * Returns why a test cannot be repeated, or null if it can. Call this in the framework's own
   * call.
   */
  default @Nullable String whyUnsupported() {
    return null;
  }

  /** Returns the settings that the framework needs to run this test in another JVM. */
  default Map<String, String> parameters() {
    return Map.of();
  }

  /**
   * Returns the ids of the tests and set-up methods that the build has selected in this test's
   * class, if the framework's filters also apply to set-up methods.
   */
  default Set<String> selectedInClass() {
    return Set.of();
  }

  /** Returns the tests on which this one declares a dependency, as {@code Class#method}. */
  default List<String> prerequisites() {
    return List.of();
  }

  /**
   * Returns true if the test's class declares an order, so that its tests may need the earlier
   * ones.
   */
  boolean isOrdered(Class<?> type);

  /**
   * Returns the annotation of a class's tear-down, or null if each class needs its own worker JVM.
   */
  @Nullable String classTearDown();
}
