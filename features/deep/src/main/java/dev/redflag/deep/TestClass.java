package dev.redflag.deep;

import dev.redflag.agent.mode.frameworks.adapter.Framework;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An outermost class or suite with its repeatable tests, as the ordinary run has shown them.
 * Repetitions set it up as a whole.
 */
final class TestClass {
  /** An estimate of the time until a JVM with the agent starts its test framework. */
  private static final long BOOT_MILLIS = 2_000;

  /** A set-up that takes this long starts an application. */
  private static final long APPLICATION_MILLIS = 8_000;

  /** The classes that have shared a JVM, a framework and its settings, and may do so again. */
  record Launch(OrdinaryRun origin, String id, Framework framework, String settings) {}

  final String name;
  final Launch launch;

  /** The engine of the JUnit Platform, if that runs the class. */
  final String engine;

  /** Grows with the order of the classes in the ordinary run. */
  final int position;

  /** By test, its time without the set-up before it. */
  final Map<String, Long> tests = new TreeMap<>();

  /** By repeatable test that does not reach the change of the run, its time. */
  final Map<String, Long> unrelated = new TreeMap<>();

  /** The {@linkplain MethodMarks marks} of the methods that the tests have entered. */
  final Set<Integer> marks = new HashSet<>();

  /** By test, the marks of the methods that it has run in a second thread. */
  final Map<String, Set<Integer>> concurrent = new TreeMap<>();

  /** The tests in which two threads have shared a class of the project. */
  final Set<String> sharing = new HashSet<>();

  /** By test, the methods of main code through which it has written to a database. */
  final Map<String, Set<String>> writers = new TreeMap<>();

  /** The tests that only their own engine can run. */
  final Set<String> ofOtherEngine = new HashSet<>();

  /** Whether the agent cannot make the runner leave out one of the tests. */
  boolean isUnskippable;

  long setUpMillis;
  long longestSetUp;

  /**
   * The longest set-up in the JVM up to this class. An earlier class may have loaded or started the
   * application, which this one must do itself if it comes first.
   */
  long coldSetUp;

  /** The longest time of a class's first test up to this class. It may start the application. */
  long coldTest;

  TestClass(String name, Launch launch, String engine, int position) {
    this.position = position;
    this.name = name;
    this.launch = launch;
    this.engine = engine;
  }

  /**
   * Returns true if a build that is given the name may run the class with other tests or settings.
   */
  boolean needsSelectionOfBuild() {
    return launch.framework() == Framework.TESTNG
        || engine.equals("testng")
        || name.startsWith("[")
        || isUnskippable;
  }

  /** Returns the time from the start of a JVM to that of the first test. */
  long startMillis() {
    return BOOT_MILLIS + coldSetUp;
  }

  boolean startsApplication() {
    return coldSetUp >= APPLICATION_MILLIS;
  }

  /** Returns true if an earlier class has paid for most of the start, as with a cached context. */
  boolean reusesApplication() {
    return 2 * longestSetUp < coldSetUp;
  }

  long millis() {
    return setUpMillis + millisOf(tests.keySet());
  }

  /** Returns the time of some of the tests, without their set-up. */
  long millisOf(Set<String> some) {
    return some.stream().mapToLong(test -> tests.getOrDefault(test, 0L)).sum();
  }
}
