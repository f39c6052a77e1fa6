package dev.redflag.scan;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.FieldUses;
import dev.redflag.runtime.race.VariableUse;
import dev.redflag.scan.Conflict.Cause;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedField;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the advice for a conflict from the whole use of its variable. */
record Repair(Conflict conflict, CodeWalk walk) {
  /** Returns the advice, given the class of the object that changes, or null for the field. */
  String advise(@Nullable String object) {
    if (conflict.cause() == Cause.READ_LOCK) {
      return "take the write lock for this change";
    } else if (conflict.cause() == Cause.INSTANCE_LOCK) {
      return "guard it with a static lock, or give each instance its own";
    }
    boolean hasNoLock =
        conflict.cause() == Cause.NO_LOCK
            || (conflict.cause() == Cause.TASK
                && !conflict.write().manner().isLocked()
                && !conflict.other().manner().isLocked());
    ObjectPath path = conflict.variable().path();
    if (object == null) {
      return ofField(hasNoLock, path);
    } else if (!hasNoLock && conflict.other().handsOut()) {
      return "return a copy that is made under the lock";
    } else if (Advice.dependsOnUse(object)) {
      VariableUse use =
          (path.isElement || path.isLocal) ? VariableUse.UNCLEAR : uses().ofCollection();
      return Advice.ofCollection(hasNoLock ? object : null, use);
    }
    return hasNoLock
        ? Advice.ofObject(object, conflict.pattern())
        : Advice.ofCollection(null, VariableUse.UNCLEAR);
  }

  private String ofField(boolean hasNoLock, ObjectPath path) {
    RaceClass pattern = conflict.pattern();
    String ofUse = Advice.ofField(pattern, uses().ofField());
    if (ofUse != null) {
      return ofUse;
    } else if (hasNoLock || pattern == RaceClass.DOUBLE_CHECKED_LOCKING) {
      return Advice.ofField(pattern, path.isStatic && path.fields.size() == 1);
    }
    return "hold the same lock at both accesses"
        + (conflict.other().manner().isWrite() ? "" : ", or make the field volatile");
  }

  /** Reads the class of the field, and the classes that access it or call such code. */
  private FieldUses uses() {
    ScannedField field = conflict.variable().path().last();
    Set<ScannedClass> users = new HashSet<>(Set.of(field.owner));
    walk.log.accesses.getOrDefault(conflict.variable(), Map.of()).values().stream()
        .flatMap(List::stream)
        .flatMap(trace -> trace.outwards().limit(2))
        .forEach(trace -> users.add(trace.method().owner));
    Map<CodeSymbol, List<CodeStep>> methods = new HashMap<>();
    users.forEach(type -> type.methods.values().forEach(m -> methods.put(m.symbol, m.steps)));
    return new FieldUses(field.name, methods);
  }
}
