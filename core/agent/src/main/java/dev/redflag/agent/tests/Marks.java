package dev.redflag.agent.tests;

import dev.redflag.agent.tests.FoundTest.Mark;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the annotations that include a test in exploration, or leave it out. */
public final class Marks {
  private static final String EXPLORE = "dev.redflag.junit.Explore";
  private static final Set<String> MARKS = Set.of(EXPLORE, "dev.redflag.junit.NotExplored");

  private Marks() {}

  /** Returns what the annotations of a test say about its exploration. */
  public static Mark of(Class<?> type, @Nullable Method method) {
    Annotation mark = TestAnnotations.nearest(MARKS, type, method);
    if (mark == null) {
      return Mark.NONE;
    }
    return mark.annotationType().getName().equals(EXPLORE)
        ? new Mark(
            Math.max(1, (Integer) Reflective.get(mark, "schedules")),
            false,
            (Boolean) Reflective.get(mark, "weakMemory"))
        : new Mark(0, true, false);
  }

  /** Returns the mark of a test whose method is known only by its name. */
  public static Mark byName(@Nullable Class<?> type, TestId test) {
    if (type == null) {
      return Mark.NONE;
    }
    String methodName = test.method().substring(test.method().indexOf('#') + 1);
    Method method =
        Stream.of(type.getMethods())
            .filter(m -> m.getName().equals(methodName))
            .findFirst()
            .orElse(null);
    return of(type, method);
  }
}
