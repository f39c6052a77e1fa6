package dev.redflag.explore.runtime.model;

import dev.redflag.runtime.mode.replay.Operation;

/**
 * One decision of the scheduler.
 *
 * @param thread the {@linkplain ProgramThread#id id} of the thread that ran
 * @param point the operation's point, or else the last point that the thread had reached
 * @param call the innermost call in progress that project code has made, or {@link Point#NONE}
 * @param entersCall whether this is the first step of that call
 */
public record Decision(
    String thread, Operation operation, Point point, Point call, boolean entersCall) {
  /** Returns the step that a thread is about to take. */
  public static Decision pendingIn(ProgramThread thread) {
    return new Decision(thread.id, thread.operation, thread.point, thread.call, thread.entersCall);
  }

  /** Returns true if the step executes the instruction of its point. */
  public boolean isAtPoint() {
    return operation == point.operation && operation != Operation.START;
  }

  /** Returns true if the step executes an instruction of the project. */
  public boolean isInProject() {
    return point.project && isAtPoint();
  }

  /** Returns true if the step stands for an instruction of the project, or for its library call. */
  public boolean isDecisive() {
    return isAtPoint() && operation != Operation.LOOP && (point.project || entersCall);
  }

  /** Returns the innermost point in the project's code, or {@link Point#NONE}. */
  public Point site() {
    return isInProject() ? point : call;
  }

  /** Returns the innermost frame of the project, or else the last known one. It may be empty. */
  public String location() {
    Point known = site() == Point.NONE ? point : site();
    return known.location.startsWith("(") ? "" : known.location;
  }

  /** Returns true if the step ends a wait. */
  public boolean resumes() {
    return operation == Operation.RESUME
        || operation == Operation.TIMEOUT
        || operation == Operation.SPURIOUS;
  }
}
