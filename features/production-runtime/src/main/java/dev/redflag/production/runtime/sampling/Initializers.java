package dev.redflag.production.runtime.sampling;

import org.jspecify.annotations.NullMarked;

/** Finds out whether the current thread is initializing a class. */
@NullMarked
final class Initializers {
  /** The depth at which HotSpot cuts stack traces by default. */
  private static final int TRUNCATED = 1024;

  private Initializers() {}

  /** Whether a static initializer is on the stack, or may be in a part that is not visible. */
  static boolean isRunning() {
    StackTraceElement[] stack = new Throwable().getStackTrace();
    for (StackTraceElement frame : stack) {
      if (frame.getMethodName().equals("<clinit>")) {
        return true;
      }
    }
    return stack.length == 0 || stack.length >= TRUNCATED;
  }
}
