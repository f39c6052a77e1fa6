package dev.redflag.explore.tests;

import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** What the test JVM has done before the present test of a class. Safe for several threads. */
final class ClassContext {
  private final Map<String, String> properties = new HashMap<>();
  private final List<TestId> earlier = new ArrayList<>();
  private @Nullable Boolean ordered;
  private boolean repeatsEarlier;

  /** Notes the system properties, before the tests of the class change them. */
  ClassContext() {
    Properties now = System.getProperties();
    now.stringPropertyNames().forEach(name -> properties.put(name, now.getProperty(name, "")));
  }

  Map<String, String> properties() {
    return Collections.unmodifiableMap(properties);
  }

  /** Notes a test that has passed. If its class declares an order, later tests may need it. */
  synchronized void onPassed(FoundTest test) {
    if (ordered == null || (!ordered && test.id().name().contains("$"))) {
      ordered =
          test.type() != null
              && test.node().isOrdered(test.type()); // Each nested class may declare its own.
    }
    if (ordered) {
      earlier.add(test.id());
    }
  }

  /** Returns true if a worker can run all these tests, given as {@code Class#method}. */
  synchronized boolean canRepeat(Collection<String> tests) {
    return earlier.stream().map(TestId::method).toList().containsAll(tests);
  }

  /** Returns the tests that a worker must run before the present one. */
  synchronized List<TestId> earlier() {
    return repeatsEarlier ? List.copyOf(earlier) : List.of();
  }

  /** Returns true if workers leave out earlier tests, whose side effects would occur twice. */
  synchronized boolean omitsEarlier() {
    return !repeatsEarlier && !earlier.isEmpty();
  }

  /** Makes workers run the earlier tests from now on. */
  synchronized void repeatEarlier() {
    repeatsEarlier = true;
  }
}
