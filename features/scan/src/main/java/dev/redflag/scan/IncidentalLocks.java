package dev.redflag.scan;

import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedMethod;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;

/**
 * Recognizes the conflicts in which a lock is the only sign of sharing, and a weak one. Many
 * classes lock for one purpose, and leave their other state to one thread.
 */
record IncidentalLocks(Conflict conflict, CodeWalk walk) {
  /** Locking is the rule in a class if half of its methods lock, apart from this many. */
  private static final int SPARE_METHODS = 4;

  boolean explain() {
    if (conflict.cause() == Conflict.Cause.READ_LOCK || isItsOwnLock()) {
      return false;
    }
    if (isInherited() || isOptional() || dividesArray()) {
      return true;
    }
    if (conflict.pattern() == RaceClass.DOUBLE_CHECKED_LOCKING
        || (conflict.isDoubleCheck() && !conflict.write().storesConstant())) {
      return isAlsoInitializedUnlocked();
    }
    return !isDeliberate() || (conflict.variable().object() == null && explainField());
  }

  /** A collection that is locked for a change is locked on purpose; a wrapper may be a habit. */
  private boolean isItsOwnLock() {
    ObjectPath path = conflict.variable().path();
    return conflict.variable().object() != null
        && (path.isElement || !path.has(FieldContents.Trait.SYNCHRONIZED_WRAPPER, walk.contents))
        && conflict.write().manner().guards().locks().contains(new Guards.Held(path, false));
  }

  /** A superclass that calls a hook under its lock knows nothing of a subclass's fields. */
  private boolean isInherited() {
    ScannedClass owner = conflict.variable().path().fields.get(0).owner;
    return conflict
        .write()
        .trace()
        .outwards()
        .filter(CallTrace::locks)
        .limit(1)
        .map(at -> at.method().owner)
        .anyMatch(
            locker -> !locker.equals(owner) && walk.code.ancestors(owner.name).contains(locker));
  }

  /** The method starts with a switch between a locked and an unlocked form of the same call. */
  private boolean isOptional() {
    CallTrace other = conflict.other().trace();
    CodeStep first = other.method().steps.get(0);
    return first.isTested()
        && first.symbol().descriptor().equals("Z")
        && !first.equals(other.step())
        && other.method().steps.stream()
            .anyMatch(
                step -> !step.locks().isEmpty() && step.symbol().equals(other.step().symbol()));
  }

  /** Two locks for one array usually guard different elements. */
  private boolean dividesArray() {
    return conflict.cause() == Conflict.Cause.OTHER_LOCK
        && conflict.pattern() == RaceClass.ARRAY_ELEMENT;
  }

  /** A field counts if it is a counter, or if all its writes hold the lock. */
  private boolean explainField() {
    Conflict.Side write = conflict.write();
    return isReadByItsWriter()
        || (!write.updates()
            && (isAlsoWrittenUnlocked()
                || (conflict.pattern() != RaceClass.FLAG && write.storesConstant())));
  }

  /** That is plain lazy initialization in an object for one thread, and no double check. */
  private boolean isAlsoInitializedUnlocked() {
    CallTrace other = conflict.other().trace();
    return other.method().steps.stream()
        .anyMatch(
            step ->
                step.kind() == CodeStep.Kind.WRITE
                    && step.symbol().equals(other.step().symbol())
                    && step.locks().isEmpty()
                    && other.method().initializes(step));
  }

  /** Returns true if locking is the rule for this variable, or for its whole class. */
  private boolean isDeliberate() {
    long lockers =
        accesses().values().stream()
            .flatMap(List::stream)
            .filter(CallTrace::isNearLock)
            .map(trace -> trace.method().name)
            .distinct()
            .count();
    if (lockers > 2 || (lockers == 2 && conflict.certainty() > 0.5)) {
      return true;
    }
    List<ScannedMethod> methods =
        walk.entries.of(conflict.variable().path().rootClass).stream()
            .filter(method -> !method.isInitializer() && !method.is(Opcodes.ACC_STATIC))
            .toList();
    long locking = methods.stream().filter(ScannedMethod::locks).count();
    return methods.size() <= 2 * locking + SPARE_METHODS;
  }

  private Map<AccessLog.Manner, List<CallTrace>> accesses() {
    return walk.log.accesses.getOrDefault(conflict.variable(), Map.of());
  }

  private boolean isAlsoWrittenUnlocked() {
    return accesses().keySet().stream().anyMatch(manner -> manner.isWrite() && !manner.isLocked());
  }

  /** A background task needs no lock to read what it has written itself. */
  private boolean isReadByItsWriter() {
    CallTrace read = conflict.other().trace();
    return !conflict.other().manner().isWrite()
        && read.entry().symbol.signature().equals("run()V")
        && read.passes(conflict.write().trace().entry());
  }
}
