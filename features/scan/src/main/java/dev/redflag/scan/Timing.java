package dev.redflag.scan;

import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.TaskStarts.Position;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When code runs, and in which task.
 *
 * @param before the starters of the tasks that the thread starts later
 * @param beside the starters of the tasks that the thread has started, and not joined
 * @param hasJoined whether the thread has waited for the end of tasks, and has started none since
 * @param hops the number of calls since the task's body, or since the method with those starts
 */
record Timing(
    Phase phase,
    @Nullable Task task,
    Set<ScannedMethod> before,
    Set<ScannedMethod> beside,
    boolean hasJoined,
    int hops) {
  /** Each call on the way to an access may have a condition that keeps the threads apart. */
  static final int MAX_HOPS = 3;

  static Timing of(Phase phase) {
    return new Timing(phase, null, Set.of(), Set.of(), false, 0);
  }

  static Timing in(Task task) {
    return new Timing(Phase.TASK, task, Set.of(), Set.of(), false, 0);
  }

  Timing with(Phase other) {
    return other == phase ? this : new Timing(other, task, before, beside, hasJoined, hops);
  }

  /** Returns the timing after one more call. Far from a start, all tasks are alike. */
  Timing inCallee() {
    if (task == null && before.isEmpty() && beside.isEmpty() && !hasJoined) {
      return this;
    }
    return hops == MAX_HOPS
        ? of(phase)
        : new Timing(phase, task, before, beside, hasJoined, hops + 1);
  }

  /** Returns the timing of a step in a method that was called with this one. */
  @SuppressWarnings("ReferenceEquality") // most methods have this very position
  Timing at(Position step) {
    return step == Position.NONE
        ? this
        : new Timing(
            phase,
            task,
            step.before().isEmpty() ? before : step.before(),
            (step.beside().isEmpty() && step.joins() == 0) ? beside : step.beside(),
            step.beside().isEmpty() && (hasJoined || step.joins() > 0),
            task == null ? 0 : hops);
  }

  /** Returns true if two accesses to one object can happen at the same time. */
  boolean overlaps(Timing other, ObjectPath path) {
    if (task != null && other.task != null) {
      return !isOrderedWith(other.task)
          && !other.isOrderedWith(task)
          && task.overlaps(other.task, path);
    } else if (task != null) {
      return other.overlaps(this, path);
    } else if (other.task != null) {
      boolean isAnyCall = phase != Phase.ALONE && (phase != Phase.TASK || path.isKnownShared);
      return !isOrderedWith(other.task)
          && (other.task.belongsTo(beside) || (isAnyCall && other.task.outlastsCall(path)));
    }
    return !path.isLocal
        && phase != Phase.ALONE
        && other.phase != Phase.ALONE
        && (phase != Phase.TASK || other.phase != Phase.TASK);
  }

  /** A task also waits for other things, such as a common start, than the end of its siblings. */
  private boolean isOrderedWith(Task other) {
    if (task == null) {
      // Code that starts things up also precedes the tasks that its tasks start.
      return hasJoined
          || other.isStartedBy(before)
          || (!before.isEmpty() && phase != Phase.OPERATION);
    }
    return (other.isStartedBy(before) && (!other.equals(task) || other.own() != null))
        || (hasJoined && other.is(Task.Trait.JOINED) && !other.starter().equals(task.starter()));
  }

  /** Timings are hot keys, and a record's generated methods are slow without the optimizing JIT. */
  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof Timing that
            && phase == that.phase
            && hasJoined == that.hasJoined
            && Objects.equals(task, that.task)
            && before.equals(that.before)
            && beside.equals(that.beside));
  }

  @Override
  public int hashCode() {
    return phase.hashCode()
        + 8 * before.size()
        + (task == null ? 0 : task.body().hashCode() + task.step());
  }
}
