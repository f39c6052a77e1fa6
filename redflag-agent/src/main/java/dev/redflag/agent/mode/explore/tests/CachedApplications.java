package dev.redflag.agent.mode.explore.tests;

import dev.redflag.agent.mode.explore.frameworks.FoundTest;
import dev.redflag.agent.mode.explore.frameworks.TestId;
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
  private static final Set<String> TEAR_DOWNS =
      Set.of(
          "org.junit.jupiter.api.AfterAll",
          "org.junit.AfterClass",
          "org.springframework.test.annotation.DirtiesContext");

  private CachedApplications() {}

  /** Returns true if a test takes its application from the cache. */
  static boolean areUsedBy(FoundTest test) {
    Class<?> type = test.type();
    return type != null
        && test.id().framework() != TestId.Framework.TESTNG
        && TestAnnotations.nearest(CONFIGURATIONS, type, null) != null;
  }

  /** Returns true if later classes may depend on the tear-down of a class, which no worker runs. */
  static boolean needTearDownOf(@Nullable Class<?> type) {
    if (type == null || type.getClassLoader() == null) {
      return false;
    }
    return TestAnnotations.nearest(TEAR_DOWNS, type, null) != null
        || Stream.of(type.getDeclaredMethods())
            .anyMatch(method -> TestAnnotations.nearest(TEAR_DOWNS, Object.class, method) != null)
        || Stream.of(type.getInterfaces()).anyMatch(CachedApplications::needTearDownOf)
        || needTearDownOf(type.getSuperclass())
        || (!Modifier.isStatic(type.getModifiers()) && needTearDownOf(type.getEnclosingClass()));
  }
}
