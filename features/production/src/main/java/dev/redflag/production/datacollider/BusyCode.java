package dev.redflag.production.datacollider;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds classes that should keep their code for now, since a call of theirs runs for long and does
 * the work itself: when a class is retransformed, calls that run keep their old code, and HotSpot
 * compiles no old code any more, so that a loop that never ends would be interpreted from then on.
 * Calls that wait, or leave the work to others, lose nothing. Virtual threads are not seen.
 */
final class BusyCode {
  private final Supplier<Map<Thread, StackTraceElement[]>> stacks;

  /** Calls seen at the last look, by thread, method and distance from the bottom of the stack. */
  private Set<String> last = new HashSet<>();

  /**
   * @param stacks gives the stacks of all threads, innermost frame first
   */
  BusyCode(Supplier<Map<Thread, StackTraceElement[]>> stacks) {
    this.stacks = stacks;
  }

  /**
   * Looks again.
   *
   * @param checked whether a class is one of those that may be changed
   * @return binary names of classes of which the innermost call of a thread was there at the last
   *     look already
   */
  Set<String> look(Predicate<String> checked) {
    return look(checked, frame -> true);
  }

  /**
   * Returns the busy classes, given which methods have a loop. The others were merely called again.
   */
  Set<String> look(Predicate<String> checked, Predicate<StackTraceElement> mayLoop) {
    Set<String> now = new HashSet<>();
    Set<String> busy = new HashSet<>();
    Map<Thread, StackTraceElement[]> all = new HashMap<>(stacks.get());
    all.remove(Thread.currentThread());
    all.forEach(
        (thread, stack) -> {
          boolean works = thread.getState() == Thread.State.RUNNABLE;
          int i = 0;
          while (i < stack.length && !checked.test(stack[i].getClassName())) {
            i++;
          }
          if (i < stack.length && works) {
            String call = call(thread, stack.length - i, stack[i]);
            now.add(call);
            if (last.contains(call) && mayLoop.test(stack[i])) {
              busy.add(stack[i].getClassName());
            }
          }
        });
    last = now;
    return busy;
  }

  @SuppressWarnings("deprecation") // its successor is newer than JDK 17
  private static String call(Thread thread, int depth, StackTraceElement frame) {
    return thread.getId() + " " + depth + " " + frame.getClassName() + "." + frame.getMethodName();
  }
}
