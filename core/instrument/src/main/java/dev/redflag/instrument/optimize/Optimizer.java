package dev.redflag.instrument.optimize;

import dev.redflag.instrument.classfile.ClassContext;
import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.config.Optimization;
import dev.redflag.instrument.config.Pruning;
import dev.redflag.instrument.flow.AccessShapes;
import dev.redflag.instrument.flow.MethodFacts;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;

/**
 * Runs the enabled analyses on the methods of one class. The order matters, because each analysis
 * ignores the accesses that an earlier one has handled.
 */
@NullMarked
public final class Optimizer implements MethodPlanner {
  /** The most nodes of a method without a loop that is searched for redundant checks. */
  private static final int MAX_WITHOUT_LOOP = 150;

  private final ClassContext context;
  private final Pruning pruning;
  private final boolean selective;
  private final QuietCode synchronizationFree;

  /**
   * Creates the planner for a class.
   *
   * @param selective whether only selected accesses are checked, so that no check can stand in for
   *     another
   */
  public Optimizer(
      ClassContext context, RecordedMethod.Reader classFile, Pruning pruning, boolean selective) {
    this.context = context;
    this.pruning = pruning;
    this.selective = selective;
    this.synchronizationFree = new QuietCode(context, classFile);
  }

  @Override
  public MethodPlan plan(MethodFacts facts, boolean compact) {
    Set<AbstractInsnNode> nonEscaping =
        pruning.has(Optimization.LOCAL_OBJECTS)
            ? LocalObjects.accesses(facts.method, context.internalName())
            : Set.of();

    Set<AbstractInsnNode> unshared =
        pruning.has(Optimization.LOCAL_OBJECTS) ? UnsharedWrites.of(facts) : Set.of();
    Set<AbstractInsnNode> handled = union(nonEscaping, facts.probes);
    LoopPlan loops =
        pruning.has(Optimization.COUNTED_LOOPS) && !compact
            ? planLoops(facts, handled)
            : LoopPlan.NONE;

    handled = union(handled, loops.deferredAccesses());
    Set<AbstractInsnNode> redundant =
        pruning.has(Optimization.COVERED_ACCESSES) && !selective && mayBeHot(facts)
            ? CoveredAccesses.of(
                context, facts, synchronizationFree, handled, pruning.wholeArrays())
            : Set.of();

    CachedValues cached = CachedValues.NONE;
    if (!compact && !facts.isInitializer()) {
      Set<AbstractInsnNode> withoutHook =
          union(union(facts.barred, nonEscaping), union(redundant, loops.deferredAccesses()));
      boolean required = !loops.all().isEmpty();
      cached = CachedValues.choose(context, facts, withoutHook, required);
    }

    // Long-lived locals must be added to every frame, which is possible only in expanded frames.
    boolean needsExpandedFrames = cached.thread() && !facts.expanded && hasFrames(facts);
    if (needsExpandedFrames) {
      cached = CachedValues.NONE;
      loops = LoopPlan.NONE;
    }
    return new MethodPlan(
        AccessShapes.of(facts.method),
        nonEscaping,
        unshared,
        redundant,
        loops,
        cached,
        needsExpandedFrames);
  }

  private LoopPlan planLoops(MethodFacts facts, Set<AbstractInsnNode> unchecked) {
    return pruning.wholeArrays()
        ? LoopPlan.peeling(CountedLoops.toPeel(context, facts, synchronizationFree))
        : LoopPlan.of(CountedLoops.of(context, facts, synchronizationFree, unchecked));
  }

  /** Most hot code is in loops, or in short methods that the JIT compiler inlines into loops. */
  private static boolean mayBeHot(MethodFacts facts) {
    return facts.original.length <= MAX_WITHOUT_LOOP || facts.hasLoop();
  }

  private static boolean hasFrames(MethodFacts facts) {
    for (AbstractInsnNode insn : facts.original) {
      if (insn instanceof FrameNode) {
        return true;
      }
    }
    return false;
  }

  private static Set<AbstractInsnNode> union(Set<AbstractInsnNode> a, Set<AbstractInsnNode> b) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.isEmpty() ? b : a;
    }
    Set<AbstractInsnNode> union = new HashSet<>(a);
    union.addAll(b);
    return union;
  }
}
