package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedCode;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.TaskCalls.Start;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Code that one place hands to another thread.
 *
 * @param starter the method that starts it, or its own if that is not known
 * @param startedAt the stack frame of the start, if it is known
 * @param step the index of the start among the steps of the starter
 * @param body identifies its code
 * @param own its class, unless it is a lambda
 * @param thread identifies the one thread that runs it, if that is known
 * @param stage differs between two tasks of one starter if one follows the other
 */
record Task(
    Start start,
    ScannedMethod starter,
    @Nullable String startedAt,
    int step,
    Object body,
    @Nullable ScannedClass own,
    @Nullable Object thread,
    int stage,
    Set<Trait> traits) {
  enum Trait {
    /** One call of the starter starts it several times. */
    MULTIPLE,
    /** The starter is an operation, which may be called again while the task runs. */
    REPEATED,
    /** All executions run on one instance of its class. */
    SAME_OBJECT,
    /** The starter waits until the task has ended. */
    JOINED
  }

  boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** A thread's creation and its start may be in different methods, so any start may be its own. */
  boolean isStartedBy(Set<ScannedMethod> starters) {
    return start == Start.THREAD ? !starters.isEmpty() : starters.contains(starter);
  }

  /** Returns true if the class of one of these methods certainly starts this task. */
  boolean belongsTo(Set<ScannedMethod> starters) {
    return starters.contains(starter)
        || (start == Start.THREAD
            && starters.stream().anyMatch(method -> method.owner.equals(starter.owner)));
  }

  /** Returns true if the task can use an object while other calls than its starter's use it. */
  boolean outlastsCall(ObjectPath path) {
    return !path.isLocal && (!is(Trait.JOINED) || (path.isKnownShared && is(Trait.REPEATED)));
  }

  /** Returns true if this task and another one, or itself, can use an object at the same time. */
  boolean overlaps(Task other, ObjectPath path) {
    if (thread != null && thread.equals(other.thread)) {
      return false;
    } else if (body.equals(other.body) && !isCommonToAll(path)) {
      return false;
    } else if (body.equals(other.body)
        && (starter.equals(other.starter) ? step == other.step : own != null)) {
      return is(Trait.MULTIPLE) || (is(Trait.REPEATED) && outlastsCall(path));
    }
    // Two kinds of start for one body are the branches of a choice.
    return starter.equals(other.starter)
        ? (stage == other.stage && (start == other.start || !body.equals(other.body)))
        : (path.isLocal || outlastsCall(path) || other.outlastsCall(path));
  }

  /** Returns true if a class is this task, or starts it. */
  boolean isAtHomeIn(ScannedClass type, ScannedCode code) {
    return code.ancestors(type.name).stream()
            .anyMatch(
                above ->
                    above.nest.equals(starter.owner.nest)
                        || (own != null && above.nest.equals(own.nest)))
        || (body instanceof CodeSymbol lambda && lambda.owner().startsWith(type.nest));
  }

  /** Each execution may have its own instance of any class but the one that starts them all. */
  private boolean isCommonToAll(ObjectPath path) {
    return path.isKnownShared
        || path.isLocal
        || (path.rootClass.equals(own)
            ? is(Trait.SAME_OBJECT)
            : path.rootClass.nest.equals(starter.owner.nest));
  }
}
