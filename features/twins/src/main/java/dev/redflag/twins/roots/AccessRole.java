package dev.redflag.twins.roots;

import dev.redflag.instrument.roles.MethodRole.Guard;
import dev.redflag.instrument.roles.MethodRole.Purpose;
import dev.redflag.twins.roots.AccessOrigin.Caller;
import dev.redflag.twins.roots.DecisionTable.Fact;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * When, and under which of a container's locks, an application would make one access.
 *
 * @param method the name of the method through which the thread entered main code; may be empty
 * @param locks the lock that a container would hold, for each class of bean
 */
record AccessRole(Purpose purpose, String method, Map<String, Guard> locks) {
  /**
   * Returns the role of an access.
   *
   * @param isOnPath tests whether an instance of a class lies on the path to the racing object; it
   *     is null for a static field
   */
  static AccessRole of(
      AccessOrigin origin,
      Function<StackTraceElement, MainCode.Entry> code,
      @Nullable Predicate<String> isOnPath) {
    Map<String, Guard> locks = new HashMap<>();
    for (StackTraceElement frame : origin.main()) {
      locks.putIfAbsent(frame.getClassName(), code.apply(frame).role().guard());
    }
    StackTraceElement frame = origin.entry();
    String method = frame == null ? "" : frame.getClassName() + '.' + frame.getMethodName();
    if (origin.caller() == Caller.CONTAINER) {
      return new AccessRole(Purpose.LIFECYCLE, method, locks);
    }
    return new AccessRole(
        frame == null ? Purpose.OPERATION : purposeOf(origin, frame, code.apply(frame), isOnPath),
        method,
        locks);
  }

  private static Purpose purposeOf(
      AccessOrigin origin,
      StackTraceElement frame,
      MainCode.Entry entry,
      @Nullable Predicate<String> isOnPath) {
    Purpose purpose = entry.role().purpose();
    boolean isByProduct = origin.caller() == Caller.OWN_THREAD || origin.caller() == Caller.LIBRARY;
    boolean isByTest = !isByProduct && origin.caller() != Caller.UNKNOWN;
    if (isByTest
        && purpose != Purpose.SETTER
        && purpose != Purpose.LIFECYCLE
        && purpose != Purpose.SERIAL
        && (entry.hasOnlySerialCallers() || entry.role().guard() == Guard.CALLER)) {
      return Purpose.MAYBE_LIFECYCLE;
    }
    // Many objects that are not shared can be opened, changed or closed at once.
    boolean ownsState =
        entry.isGlobal() || (isOnPath != null && isOnPath.test(frame.getClassName()));
    boolean setsOtherObject =
        !ownsState && isOnPath != null && frame.getMethodName().startsWith("set");
    return switch (purpose) {
      // The application may call a private method only under a lock.
      case OPERATION -> (entry.isPrivate() && isByTest) ? Purpose.MAYBE_START_UP : purpose;
      case SERIAL -> purpose;
      case LIFECYCLE, MAYBE_LIFECYCLE -> ownsState ? purpose : Purpose.MAYBE_START_UP;
      case SETTER, MAYBE_START_UP -> (isByProduct || setsOtherObject) ? Purpose.OPERATION : purpose;
    };
  }

  /** Returns what the roles of two accesses say about whether an application overlaps them. */
  Set<Fact> against(AccessRole other) {
    Set<Purpose> purposes = EnumSet.of(purpose, other.purpose);
    boolean areTasks = purposes.equals(Set.of(Purpose.SERIAL));
    Set<Fact> facts = EnumSet.noneOf(Fact.class);
    if (purposes.contains(Purpose.LIFECYCLE) || (areTasks && method.equals(other.method))) {
      facts.add(Fact.NEVER_OVERLAPS);
    }
    if (excludes(other) || other.excludes(this)) {
      facts.add(Fact.CONTAINER_LOCK);
    }
    if (purposes.contains(Purpose.SETTER)) {
      facts.add(Fact.PLAIN_SETTER);
    }
    if (areTasks || purposes.contains(Purpose.MAYBE_LIFECYCLE)) {
      facts.add(Fact.MAY_NOT_OVERLAP);
    }
    if (purposes.contains(Purpose.MAYBE_START_UP)) {
      facts.add(Fact.MAYBE_START_UP);
    }
    return facts;
  }

  private boolean excludes(AccessRole other) {
    return locks.entrySet().stream()
        .filter(lock -> lock.getValue() == Guard.WRITE)
        .map(lock -> other.locks.get(lock.getKey()))
        .anyMatch(theirs -> theirs == Guard.WRITE || theirs == Guard.READ);
  }
}
