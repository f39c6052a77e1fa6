package dev.redflag.runtime.race;

import org.jspecify.annotations.NullMarked;

/**
 * Lets a debugger stop at a race. Redflag throws this exception and catches it at once, in the
 * racing thread, for each new finding. A breakpoint on caught exceptions of this class stops there,
 * and the program can then continue.
 */
@NullMarked
public final class RaceBreakpoint extends Exception {
  private static final long serialVersionUID = 1L;

  private RaceBreakpoint(String variable) {
    super(variable, null, false, false);
  }

  /** Stops in a debugger that has such a breakpoint, and otherwise does nothing. */
  public static void offer(String variable) {
    try {
      throw new RaceBreakpoint(variable);
    } catch (RaceBreakpoint seenByDebugger) {
      // The throw is all that a debugger needs.
    }
  }
}
