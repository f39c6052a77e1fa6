package dev.redflag.agent.tests;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the annotations of a test, also inside other annotations, on supertypes and on enclosing
 * classes.
 */
public final class TestAnnotations {
  private final Set<String> wanted;
  private final Set<Class<?>> visited = new HashSet<>();

  private TestAnnotations(Set<String> wanted) {
    this.wanted = wanted;
  }

  /** Returns the nearest annotation that has one of these names, if there is one. */
  public static @Nullable Annotation nearest(
      Set<String> names, Class<?> type, @Nullable Method method) {
    TestAnnotations search = new TestAnnotations(names);
    Annotation mark = method == null ? null : search.on(method);
    for (Class<?> outer = type; mark == null && outer != null; outer = outer.getEnclosingClass()) {
      mark = search.onType(outer);
    }
    return mark;
  }

  private @Nullable Annotation onType(@Nullable Class<?> type) {
    if (type == null || type.getClassLoader() == null || !visited.add(type)) {
      return null;
    }
    Annotation mark = on(type);
    for (Class<?> implemented : type.getInterfaces()) {
      mark = mark == null ? onType(implemented) : mark;
    }
    return mark == null ? onType(type.getSuperclass()) : mark;
  }

  private @Nullable Annotation on(AnnotatedElement element) {
    Annotation composed = null;
    for (Annotation annotation : element.getDeclaredAnnotations()) {
      if (wanted.contains(annotation.annotationType().getName())) {
        return annotation;
      }
      composed = composed == null ? onType(annotation.annotationType()) : composed;
    }
    return composed;
  }
}
