package dev.redflag.runtime.mode.explore.model;

/**
 * One decision of the scheduler.
 *
 * @param thread the {@linkplain ProgramThread#id id} of the thread that ran
 * @param point the operation's point, or else the last point that the thread had reached
 */
public record Step(String thread, Operation operation, Point point) {
  /** Returns the step that a thread is about to take. */
  public static Step pendingIn(ProgramThread thread) {
    return new Step(thread.id, thread.operation, thread.point);
  }

  /** Returns true if two steps differ at most in their line numbers. */
  public boolean matches(Step other) {
    return thread.equals(other.thread)
        && operation == other.operation
        && (point == other.point
            || (point.subject.equals(other.point.subject)
                && Point.methodOf(point.location).equals(Point.methodOf(other.point.location))));
  }
}
