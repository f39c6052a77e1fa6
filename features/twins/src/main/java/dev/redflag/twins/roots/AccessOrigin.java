package dev.redflag.twins.roots;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.twins.shared.CodeRoles;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a thread came to make one access.
 *
 * @param entry the method through which the caller entered main code, if it did
 * @param main the frames of main code, the outermost first
 */
record AccessOrigin(
    Caller caller, @Nullable StackTraceElement entry, List<StackTraceElement> main) {
  private static final String SPRING_SINGLETONS =
      "org.springframework.beans.factory.support.DefaultSingletonBeanRegistry";

  enum Caller {
    /** Test code has called the entry, at most through a proxy. */
    TEST,
    /** Test code has called a library, such as a mock of a web server. */
    TEST_THROUGH_LIBRARY,
    /** A container is creating or destroying a singleton. */
    CONTAINER,
    /** The thread starts in main code. */
    OWN_THREAD,
    /** The thread belongs to a server or another library. */
    LIBRARY,
    /** Only the innermost frame is known. */
    UNKNOWN
  }

  static AccessOrigin of(StackTraceElement[] stack, CodeRoles roles) {
    Deque<StackTraceElement> main = new ArrayDeque<>(); // The outermost frame comes first.
    StackTraceElement outermost = null;
    for (StackTraceElement frame : stack) {
      String type = frame.getClassName();
      if (roles.isTest(type)) {
        // A proxy has the name of the method that it stands for, and an aspect may lie between
        // them.
        String called = outermost == null ? "" : outermost.getMethodName();
        return main.stream()
            .filter(entry -> entry.getMethodName().equals(called))
            .findFirst()
            .map(entry -> new AccessOrigin(Caller.TEST, entry, List.copyOf(main)))
            .orElse(of(Caller.TEST_THROUGH_LIBRARY, main));
      } else if (type.equals(SPRING_SINGLETONS)) {
        return of(Caller.CONTAINER, main);
      } else if (roles.isMain(type)) {
        main.push(frame);
      }
      outermost = (Frames.isJdk(type) || OwnPackages.contains(type)) ? outermost : frame;
    }
    if (stack.length <= 1) {
      return of(Caller.UNKNOWN, main);
    }
    boolean startsInMain = outermost != null && outermost.equals(main.peek());
    return of(startsInMain ? Caller.OWN_THREAD : Caller.LIBRARY, main);
  }

  private static AccessOrigin of(Caller caller, Deque<StackTraceElement> main) {
    return new AccessOrigin(caller, main.peek(), List.copyOf(main));
  }

  /** Returns true unless it is known that main code took no part in the access. */
  boolean mayPassMain() {
    return entry != null || caller == Caller.UNKNOWN;
  }
}
