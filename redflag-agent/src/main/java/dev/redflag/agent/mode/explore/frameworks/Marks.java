package dev.redflag.agent.mode.explore.frameworks;

import dev.redflag.agent.mode.explore.frameworks.FoundTest.Mark;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestAnnotations;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the annotations that include a test in exploration, or leave it out. */
final class Marks {
  private static final String EXPLORE = "dev.redflag.junit.Explore";
  private static final Set<String> MARKS = Set.of(EXPLORE, "dev.redflag.junit.NotExplored");

  private Marks() {}

  /** Returns what the annotations of a test say about its exploration. */
  static Mark of(Class<?> type, @Nullable Method method) {
    Annotation mark = TestAnnotations.nearest(MARKS, type, method);
    if (mark == null) {
      return Mark.NONE;
    }
    return mark.annotationType().getName().equals(EXPLORE)
        ? new Mark(
            Math.max(1, (Integer) Reflective.get(mark, "schedules")), false, hasWeakMemory(mark))
        : new Mark(0, true, false);
  }

  /** The annotation of an earlier release lacks the element. */
  private static boolean hasWeakMemory(Annotation mark) {
    return Reflective.declared(mark.annotationType(), "weakMemory", 0) != null
        && (Boolean) Reflective.get(mark, "weakMemory");
  }
}
