package dev.redflag.scan;

import dev.redflag.scan.AccessLog.Manner;
import dev.redflag.scan.AccessLog.Variable;
import dev.redflag.scan.Conflict.Cause;
import dev.redflag.scan.Guards.Held;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.SharedClasses.Sign;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Decides whether the accesses of one variable make it a candidate. */
final class ConflictRules {
  private final CodeWalk walk;
  private final Variable variable;
  private final ObjectPath path;
  private final Map<Manner, List<CallTrace>> accesses;

  ConflictRules(CodeWalk walk, Variable variable, Map<Manner, List<CallTrace>> accesses) {
    this.walk = walk;
    this.variable = variable;
    this.path = variable.path();
    this.accesses = accesses;
  }

  /** Returns the pair of accesses that is the most likely to do harm. */
  Optional<Conflict> worstConflict(boolean isForOneThread) {
    if (accesses.keySet().stream().noneMatch(Manner::isWrite)) {
      return Optional.empty();
    }
    List<Conflict> conflicts = new ArrayList<>();
    if (isOwned() && !isForOneThread) {
      addConflictsOfCallers(conflicts);
    }
    TaskConflicts tasks = TaskConflicts.of(walk, variable, accesses.keySet());
    if (tasks != null) {
      addConflictsOfTasks(tasks, conflicts);
    }
    return conflicts.stream()
        .filter(conflict -> !new Doubts(conflict, walk).refute())
        .map(conflict -> conflict.ranked(walk))
        .max(Comparator.comparingInt(Conflict::score).thenComparingInt(Conflict::clarity));
  }

  private List<Conflict.Side> sides(BiPredicate<Manner, CallTrace> counts) {
    List<Conflict.Side> sides = new ArrayList<>();
    accesses.forEach(
        (manner, traces) ->
            Conflict.Side.of(manner, traces.stream().filter(trace -> counts.test(manner, trace)))
                .ifPresent(sides::add));
    return sides;
  }

  private void addConflictsOfCallers(List<Conflict> conflicts) {
    double share = lockedShare();
    List<Conflict.Side> sides = sides((manner, trace) -> true);
    for (Conflict.Side write : sides) {
      if (!write.manner().isWrite() || isLockedByChance(write)) {
        continue;
      }
      for (Conflict.Side other : sides) {
        Cause cause = causeOf(write.manner(), other.manner());
        Conflict conflict =
            cause == null
                ? null
                : new Conflict(variable, cause, write, other, isDeclaredShared() ? 1 : share, 1);
        if (conflict != null
            && (!path.isKnownShared || !conflict.involvesTask())
            && (isDeclaredShared() || !new IncidentalLocks(conflict, walk).explain())) {
          conflicts.add(conflict);
        }
      }
    }
  }

  private void addConflictsOfTasks(TaskConflicts tasks, List<Conflict> conflicts) {
    List<Conflict.Side> sides = sides(tasks::counts);
    for (Conflict.Side write : sides) {
      for (Conflict.Side other : write.manner().isWrite() ? sides : List.<Conflict.Side>of()) {
        Timing one = write.manner().timing();
        Timing two = other.manner().timing();
        if ((one.task() != null || two.task() != null)
            && one.overlaps(two, path)
            && !mayExclude(write.manner(), other.manner())
            && tasks.conflict(write, other)) {
          conflicts.add(
              new Conflict(variable, Cause.TASK, write, other, tasks.certainty(write, other), 1));
        }
      }
    }
  }

  /** A field that names its lock is meant for several threads, whatever its class says. */
  private boolean isDeclaredShared() {
    return path.isKnownShared
        || (path.fields.size() == 1 && path.last().annotations.contains("GuardedBy"));
  }

  /**
   * A caller's lock means nothing for a write that operations also reach without any. A class's own
   * helper is the exception: there, one of its callers has forgotten the lock.
   */
  private boolean isLockedByChance(Conflict.Side write) {
    boolean isUnrelated =
        path.isKnownShared || !write.trace().method().owner.nest.equals(path.rootClass.nest);
    return write.manner().isLocked()
        && accesses.entrySet().stream()
            .filter(like -> !like.getKey().isLocked() && like.getKey().phase() == Phase.OPERATION)
            .anyMatch(
                like ->
                    like.getValue().stream()
                        .anyMatch(
                            trace ->
                                trace.step().equals(write.trace().step())
                                    && (isUnrelated || write.trace().passes(trace.entry()))));
  }

  /** A class's lock says nothing about the inside of objects that it was given. */
  private boolean isOwned() {
    if (path.isLocal || (!path.isStatic && walk.shared.signOf(path.rootClass) == Sign.TASKS)) {
      return false;
    }
    return path.isKnownShared
        || path.fields.size() == 1
        || (!path.passesElement
            && !walk.contents
                .of(path.fields.get(0), false)
                .traits()
                .contains(FieldContents.Trait.FOREIGN));
  }

  private @Nullable Cause causeOf(Manner write, Manner other) {
    if (!overlapsOperations(other)
        || !write.timing().overlaps(other.timing(), path)
        || (write.phase() == Phase.TASK && other.phase() == Phase.TASK)
        || mayExclude(write, other)) {
      return null;
    }
    List<Held> locks = ownLocks(write);
    if (locks.isEmpty()) {
      return (isDeclaredShared()
              && overlapsOperations(write)
              && write.guards().locks().stream().noneMatch(this::canGuard))
          ? (write.isLocked() ? Cause.INSTANCE_LOCK : Cause.NO_LOCK)
          : null;
    } else if (write.guards().locks().stream().allMatch(Held::isRead)) {
      return Cause.READ_LOCK;
    } else if (write.guards().publishes() && other.guards().hasAcquired() && !other.isWrite()) {
      return null;
    }
    return other.isLocked() ? Cause.OTHER_LOCK : Cause.MISSING_LOCK;
  }

  private boolean overlapsOperations(Manner access) {
    return access.phase() != Phase.SETTING
        || (Conflict.isScratchObject(variable)
            && access.isWrite()
            && accesses.getOrDefault(access, List.of()).stream()
                .anyMatch(
                    trace -> trace.step().symbol().name().matches("format|parse|digest|doFinal")));
  }

  private boolean mayExclude(Manner one, Manner other) {
    for (Held a : one.guards().locks()) {
      for (Held b : other.guards().locks()) {
        if (canGuard(a)
            && canGuard(b)
            && !(a.isRead() && b.isRead())
            && (Objects.equals(a.path(), b.path()) || mayHaveAlias(a) || mayHaveAlias(b))) {
          return true;
        }
      }
    }
    return false;
  }

  /** The lock of one instance among many cannot guard its class's static state. */
  private boolean canGuard(Held lock) {
    ObjectPath held = lock.path();
    return held == null
        || !path.isStatic
        || held.isStatic
        || mayHaveAlias(lock)
        || walk.shared.maybeSingleton(held.rootClass);
  }

  private boolean mayHaveAlias(Held lock) {
    ObjectPath held = lock.path();
    return held == null
        || !held.rootClass.equals(path.rootClass)
        || (path.isStatic && !held.isStatic && walk.shared.maybeSingleton(held.rootClass))
        || (!held.isRoot()
            && (held.passesElement || held.has(FieldContents.Trait.FOREIGN, walk.contents)));
  }

  /**
   * Returns the locks that belong to the owner of the variable, and so show what its author meant.
   */
  private List<Held> ownLocks(Manner access) {
    return access.guards().locks().stream()
        .filter(
            lock ->
                lock.path() != null
                    && canGuard(lock)
                    && (path.isKnownShared
                        ? lock.path().rootClass.nest.equals(path.rootClass.nest)
                        : lock.path().root.equals(path.root)))
        .toList();
  }

  /** Returns the share of the accessing methods that do so under one of the owner's locks. */
  private double lockedShare() {
    Set<String> locked = new HashSet<>();
    Set<String> unlocked = new HashSet<>();
    accesses.forEach(
        (manner, traces) -> {
          if (!manner.isLocked() || !ownLocks(manner).isEmpty()) {
            traces.forEach(
                trace -> (manner.isLocked() ? locked : unlocked).add(trace.method().name));
          }
        });
    return (double) locked.size() / Math.max(1, locked.size() + unlocked.size());
  }
}
