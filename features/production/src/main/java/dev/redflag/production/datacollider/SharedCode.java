package dev.redflag.production.datacollider;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the classes that are hot, and those that run in more than one thread, from samples of the
 * threads' stacks.
 */
@NullMarked
final class SharedCode {
  /** How many checked frames of a stack count, from the innermost. */
  private static final int FRAMES = 6;

  /** How many of the innermost frames count as the code in which the thread spends its time. */
  private static final int HOT_FRAMES = 3;

  private final Map<String, Long> firstThread = new HashMap<>();
  private final Set<String> hot = new HashSet<>();
  private final Set<String> shared = new LinkedHashSet<>();

  /** Adds the stack of a thread that is running, or is blocked on a monitor. */
  @SuppressWarnings("deprecation") // Its successor is newer than JDK 17.
  void add(Thread thread, StackTraceElement[] stack, Predicate<String> checked) {
    long id = thread.getId();
    for (int i = 0, left = FRAMES; i < stack.length && left > 0; i++) {
      String className = stack[i].getClassName();
      if (checked.test(className)) {
        if (i < HOT_FRAMES) {
          hot.add(className);
        }

        left--;
        if (firstThread.computeIfAbsent(className, name -> id) != id) {
          shared.add(className);
        }
      }
    }
  }

  boolean isHot(String className) {
    return hot.contains(className);
  }

  Set<String> classes() {
    return shared;
  }
}
