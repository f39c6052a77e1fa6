package dev.redflag.agent.tests;

import dev.redflag.analysis.explore.TestPath;
import dev.redflag.text.TestNames;

/**
 * Names one execution of a test.
 *
 * @param framework selects the launcher in a worker JVM
 * @param className the class that a framework must run to reach the test
 * @param name the name in reports, ids and schedule files
 * @param key distinguishes the test from its method's others by their arguments, whose order may
 *     differ between JVMs
 * @param position does so by their order, for arguments that differ between JVMs
 */
public record TestId(String framework, String className, String name, String key, String position) {

  /** Returns the test as {@code Class#method}. */
  public String method() {
    return TestNames.methodOf(name);
  }

  /** Returns what selects this test in another JVM. */
  public TestPath path() {
    return new TestPath(method(), key);
  }

  /** Returns this id for a JVM in which the test has other arguments. */
  public TestId byPosition() {
    return new TestId(framework, className, name, position, position);
  }

  /** Returns true if a path selects this test. */
  public boolean isAt(TestPath path) {
    return (path.path().equals(key) || path.path().equals(position))
        && path.method().equals(method());
  }

  /** Returns the class in a name of the form {@code Class#method}, or else the whole name. */
  public static String classOf(String name) {
    int end = name.indexOf('#');
    return end < 0 ? name : name.substring(0, end);
  }
}
