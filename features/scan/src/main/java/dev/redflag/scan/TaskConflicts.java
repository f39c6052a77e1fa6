package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.scan.Conflict.Side;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.ScannedMethod;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a variable of which a task is the sign of sharing.
 *
 * @param bodies the code of the tasks that use the variable, and that its owner starts
 */
record TaskConflicts(CodeWalk walk, AccessLog.Variable variable, Set<Object> bodies) {
  /** Returns the rules, or null if no task shows that the variable is shared. */
  static @Nullable TaskConflicts of(
      CodeWalk walk, AccessLog.Variable variable, Set<AccessLog.Manner> accesses) {
    ObjectPath path = variable.path();
    Set<Object> bodies = new HashSet<>();
    for (AccessLog.Manner access : accesses) {
      Task task = access.timing().task();
      if (task != null
          && (path.isKnownShared || path.isLocal || task.isAtHomeIn(path.rootClass, walk.code))) {
        bodies.add(task.body());
      }
    }
    boolean isInElement = path.passesElement && path.fields.size() > 1 && !path.isKnownShared;
    return (bodies.isEmpty() || isInElement) ? null : new TaskConflicts(walk, variable, bodies);
  }

  /** Returns true if an access is near enough to its task or caller to show what a thread does. */
  boolean counts(AccessLog.Manner manner, CallTrace trace) {
    ObjectPath path = variable.path();
    Timing timing = manner.timing();
    if (path.isKnownShared || path.isLocal || timing.task() != null) {
      return true;
    }
    ScannedMethod entry =
        trace
            .outwards()
            .map(CallTrace::method)
            .filter(method -> method.owner.nest.equals(path.rootClass.nest))
            .reduce(trace.entry(), (inner, outer) -> outer);
    return trace.hops() <= Timing.MAX_HOPS
        && !entry.owner.isAnonymous
        && (!timing.beside().isEmpty()
            || (!walk.isPartOf(bodies, entry) && !walk.entries.isOrderedByCallers(entry)));
  }

  /** Returns from 0 to 1 how clearly the code shows that both accesses use one object. */
  double certainty(Side write, Side other) {
    ObjectPath path = variable.path();
    double certainty = 1;
    for (Side side :
        (path.isKnownShared || path.isLocal) ? List.<Side>of() : List.of(write, other)) {
      Task task = side.manner().timing().task();
      boolean isAtHome =
          task == null
              ? side.trace().entry().owner.nest.equals(path.rootClass.nest)
              : bodies.contains(task.body());
      double hops = task == null ? side.trace().hops() - 1 : side.manner().timing().hops();
      certainty *= (isAtHome ? 1 : 0.5) * Math.pow(0.8, Math.max(0, hops));
    }
    return certainty;
  }

  /** Returns true if two overlapping accesses, of which one is in a task, conflict. */
  boolean conflict(Side write, Side other) {
    return Stream.of(write, other)
            .map(side -> side.manner().timing().task())
            .anyMatch(task -> task != null && bodies.contains(task.body()))
        && !onlyConfigures(write, other)
        && !onlyConfigures(other, write)
        && !isHandedOver(write, other)
        && !isHandedOver(other, write)
        && (!AccessLog.ARRAY.equals(variable.object()) || updatesFixedElement(write.trace()));
  }

  /** A setter precedes the start of a task, unless it clears a field or sets a polled flag. */
  private static boolean onlyConfigures(Side access, Side inTask) {
    CodeStep read = inTask.trace().step();
    boolean isSignal =
        (access.storesConstant() && access.trace().method().arity <= 1)
            || (read.symbol().descriptor().equals("Z")
                && inTask
                    .trace()
                    .outwards()
                    .limit(2)
                    .anyMatch(at -> at.step().isInLoop() && at.step().isTested()));
    Phase phase = access.manner().phase();
    return (phase == Phase.SETTING || (phase == Phase.REGISTRATION && access.storesArgument()))
        && access.manner().timing().beside().isEmpty()
        && !isSignal;
  }

  private static boolean isHandedOver(Side from, Side to) {
    return from.manner().isWrite()
        && from.manner().guards().publishes()
        && to.manner().guards().hasAcquired()
        && !to.manner().isWrite();
  }

  /** Tasks usually divide an array among themselves. */
  private static boolean updatesFixedElement(CallTrace write) {
    CodeStep step = write.step();
    return step.kind() == CodeStep.Kind.WRITE_ELEMENT
        && step.operands().get(1).ids().equals(List.of(Sources.CONSTANT))
        && step.stored().has(Sources.SUM);
  }
}
