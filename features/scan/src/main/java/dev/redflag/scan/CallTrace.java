package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.scan.code.ScannedMethod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** A step, and the calls that lead to it from an entry. */
record CallTrace(ScannedMethod method, CodeStep step, @Nullable CallTrace caller) {
  private static final int MAX_FRAMES = 16;

  Stream<CallTrace> outwards() {
    return Stream.iterate(this, Objects::nonNull, CallTrace::caller);
  }

  int index() {
    return method.indexOf(step);
  }

  boolean passes(ScannedMethod other) {
    return outwards().anyMatch(at -> at.method.equals(other));
  }

  /** Returns true if this method itself has taken a lock around the step. */
  boolean locks() {
    return method.is(Opcodes.ACC_SYNCHRONIZED) || !step.locks().isEmpty();
  }

  /** Returns the number of methods on the way, without private and generated helpers. */
  long hops() {
    return outwards()
        .filter(at -> !at.method.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC))
        .count();
  }

  /** Returns true if this method takes a lock, or is a private helper of one that does. */
  boolean isNearLock() {
    return locks()
        || (caller != null
            && method.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)
            && caller.locks());
  }

  int depth() {
    int depth = 1;
    for (CallTrace at = caller; at != null; at = at.caller) {
      depth++;
    }
    return depth;
  }

  ScannedMethod entry() {
    CallTrace at = this;
    while (at.caller != null) {
      at = at.caller;
    }
    return at.method;
  }

  /** Returns the innermost frames and the entry's. */
  List<String> frames() {
    List<String> frames =
        outwards()
            .map(at -> at.method.frame(at.step))
            .collect(Collectors.toCollection(ArrayList::new));
    frames.subList(Math.min(MAX_FRAMES, frames.size()) - 1, frames.size() - 1).clear();
    return frames;
  }
}
