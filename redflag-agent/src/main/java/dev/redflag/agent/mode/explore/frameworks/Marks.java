package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.mode.explore.frameworks.FoundTest.Mark;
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
final class Marks {
  private static final String EXPLORE = "dev.redflag.junit.Explore";
  private static final Set<String> MARKS = Set.of(EXPLORE, "dev.redflag.junit.NotExplored");

  private final Set<String> wanted;
  private final Set<Class<?>> visited = new HashSet<>();

  private Marks(Set<String> wanted) {
    this.wanted = wanted;
  }

  /** Returns what the annotations of a test say about its exploration. */
  static Mark of(Class<?> type, @Nullable Method method) {
    Annotation mark = nearest(MARKS, type, method);
    if (mark == null) {
      return Mark.NONE;
    }
    return mark.annotationType().getName().equals(EXPLORE)
        ? new Mark(Math.max(1, (Integer) Reflective.get(mark, "schedules")), false)
        : new Mark(0, true);
  }

  /** Returns the nearest annotation that has one of these names, if there is one. */
  static @Nullable Annotation nearest(Set<String> names, Class<?> type, @Nullable Method method) {
    Marks search = new Marks(names);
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
