package dev.redflag.instrument.optimize;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;

/** The counted loops of a method, indexed by their accesses. Instances are immutable. */
@NullMarked
public final class LoopPlan {
  static final LoopPlan NONE = new LoopPlan(List.of(), List.of());

  private final List<CountedLoop> loops;
  private final List<PeeledLoop> peeled;
  private final Set<AbstractInsnNode> deferred = new HashSet<>();
  private final Map<AbstractInsnNode, CountedLoop> invariantReads = new HashMap<>();
  private final Map<AbstractInsnNode, CountedLoop> progressions = new HashMap<>();

  private LoopPlan(List<CountedLoop> loops, List<PeeledLoop> peeled) {
    this.loops = List.copyOf(loops);
    this.peeled = List.copyOf(peeled);
    for (CountedLoop loop : loops) {
      for (CountedLoop.Access access : loop.accesses()) {
        deferred.add(access.insn());
      }
      for (CountedLoop.Progression progression : loop.progressions()) {
        progressions.put(progression.insn(), loop);
      }
      for (AbstractInsnNode read : loop.invariantReads()) {
        invariantReads.put(read, loop);
      }
    }
  }

  static LoopPlan of(List<CountedLoop> loops) {
    return loops.isEmpty() ? NONE : new LoopPlan(loops, List.of());
  }

  static LoopPlan peeling(List<PeeledLoop> loops) {
    return loops.isEmpty() ? NONE : new LoopPlan(List.of(), loops);
  }

  /** Returns the loops whose first iteration is peeled off. */
  public List<PeeledLoop> peeled() {
    return peeled;
  }

  /** Returns the loops that defer checks, in code order. */
  public List<CountedLoop> all() {
    return loops;
  }

  /** Whether an access is checked as part of a range when its loop exits. */
  public boolean defers(AbstractInsnNode access) {
    return deferred.contains(access);
  }

  /** Returns the loop of a read that is checked only in the first iteration. */
  public @Nullable CountedLoop loopOfInvariantRead(AbstractInsnNode read) {
    return invariantReads.get(read);
  }

  /** Returns the loop that tracks the indexes of an access as a progression. */
  public @Nullable CountedLoop loopOfProgression(AbstractInsnNode access) {
    return progressions.get(access);
  }

  Set<AbstractInsnNode> deferredAccesses() {
    return Collections.unmodifiableSet(deferred);
  }
}
