package dev.redflag.agent.mode.explore.frameworks;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds {@code @Explore}, also inside other annotations, on supertypes and on enclosing classes.
 */
final class Marks {
  private static final String ANNOTATION = "dev.redflag.junit.Explore";

  private Marks() {}

  /** Returns the number of schedules that a test is marked with, or 0 if it is not marked. */
  static int schedulesOf(Class<?> type, @Nullable Method method) {
    Set<Class<?>> visited = new HashSet<>();
    Annotation mark = method == null ? null : on(method, visited);
    for (Class<?> outer = type; mark == null && outer != null; outer = outer.getEnclosingClass()) {
      mark = onType(outer, visited);
    }
    return mark == null ? 0 : Math.max(1, (Integer) Reflective.get(mark, "schedules"));
  }

  private static @Nullable Annotation onType(@Nullable Class<?> type, Set<Class<?>> visited) {
    if (type == null || type.getClassLoader() == null || !visited.add(type)) {
      return null;
    }
    Annotation mark = on(type, visited);
    for (Class<?> implemented : type.getInterfaces()) {
      mark = mark == null ? onType(implemented, visited) : mark;
    }
    return mark == null ? onType(type.getSuperclass(), visited) : mark;
  }

  private static @Nullable Annotation on(AnnotatedElement element, Set<Class<?>> visited) {
    Annotation composed = null;
    for (Annotation annotation : element.getDeclaredAnnotations()) {
      if (annotation.annotationType().getName().equals(ANNOTATION)) {
        return annotation;
      }
      composed = composed == null ? onType(annotation.annotationType(), visited) : composed;
    }
    return composed;
  }
}
