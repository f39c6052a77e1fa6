package dev.redflag.explore.tests;

import dev.redflag.agent.tests.FoundTest;
import dev.redflag.agent.tests.TestAnnotations;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the test classes that gain from sharing a JVM, because Spring caches their
 * application.
 */
final class CachedApplications {
  private static final Set<String> CONFIGURATIONS =
      Set.of(
          "org.springframework.test.context.BootstrapWith",
          "org.springframework.test.context.ContextConfiguration",
          "org.springframework.test.context.ContextHierarchy");
  private static final String DIRTIES = "org.springframework.test.annotation.DirtiesContext";

  private CachedApplications() {}

  /** Returns true if a test takes its application from the cache. */
  static boolean areUsedBy(FoundTest test) {
    Class<?> type = test.type();
    return type != null
        && test.node().classTearDown() != null
        && TestAnnotations.nearest(CONFIGURATIONS, type, null) != null;
  }

  /** Returns true if later classes may depend on the tear-down of a class, which no worker runs. */
  static boolean needTearDownOf(FoundTest test) {
    String tearDown = test.node().classTearDown();
    return tearDown == null || hasAny(Set.of(tearDown, DIRTIES), test.type());
  }

  private static boolean hasAny(Set<String> marks, @Nullable Class<?> type) {
    if (type == null || type.getClassLoader() == null) {
      return false;
    }
    return TestAnnotations.nearest(marks, type, null) != null
        || Stream.of(type.getDeclaredMethods())
            .anyMatch(method -> TestAnnotations.nearest(marks, Object.class, method) != null)
        || Stream.of(type.getInterfaces()).anyMatch(each -> hasAny(marks, each))
        || hasAny(marks, type.getSuperclass())
        || (!Modifier.isStatic(type.getModifiers()) && hasAny(marks, type.getEnclosingClass()));
  }
}
