package dev.redflag.agent.mode.frameworks.platform;

import dev.redflag.agent.tests.Reflective;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@code @Order}, with which a test of JUnit says that it follows other tests. */
final class JupiterOrder {
  private static final int UNORDERED = Integer.MAX_VALUE;

  private JupiterOrder() {}

  /** Returns the names of the tests of a class that have a lower order than one of its methods. */
  static List<String> before(Class<?> type, @Nullable Method method) {
    int own = method == null ? UNORDERED : orderOf(method);
    if (own == UNORDERED) {
      return List.of();
    }
    return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
        .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
        .filter(other -> orderOf(other) < own)
        .map(other -> type.getName() + '#' + other.getName())
        .toList();
  }

  private static int orderOf(Method method) {
    for (Annotation annotation : method.getAnnotations()) {
      if (annotation.annotationType().getName().equals("org.junit.jupiter.api.Order")) {
        return (Integer) Reflective.get(annotation, "value");
      }
    }
    return UNORDERED;
  }
}
