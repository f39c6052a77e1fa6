package dev.redflag.instrument.optimize;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * The results of the optional analyses of one method, which the emitters read. Every part may be
 * empty: with {@link #EMPTY}, each access is checked where it occurs.
 *
 * @param shapes what the code does with the value of each access, for classifying findings
 * @param nonEscaping accesses and calls on objects that do not escape, which need no check
 * @param iteratorSteps calls on iterators that do not escape, each with the call that created the
 *     iterator
 * @param redundant accesses whose races the check of another access finds
 * @param firstWrites a constructor's writes to its own object, which no other thread can see yet
 * @param earliestWrite the first of {@code firstWrites} in code order
 * @param allocations instructions that leave a new array or JDK object on the stack
 * @param loops the loops whose array accesses are checked as ranges
 * @param cached the values that the method keeps in extra locals for its hooks
 * @param needsExpandedFrames whether a better plan is possible if the class is read again with
 *     expanded frames
 */
@NullMarked
public record MethodPlan(
    Map<AbstractInsnNode, Long> shapes,
    Set<AbstractInsnNode> nonEscaping,
    Map<AbstractInsnNode, AbstractInsnNode> iteratorSteps,
    Set<AbstractInsnNode> redundant,
    Set<AbstractInsnNode> firstWrites,
    @Nullable AbstractInsnNode earliestWrite,
    Set<AbstractInsnNode> allocations,
    LoopPlan loops,
    CachedValues cached,
    boolean needsExpandedFrames) {

  /** The plan that requires no analysis and is valid for every method. */
  public static final MethodPlan EMPTY = ofShapes(Map.of());

  /** Returns a plan that has access shapes and no optimizations. */
  public static MethodPlan ofShapes(Map<AbstractInsnNode, Long> shapes) {
    return new MethodPlan(
        shapes,
        Set.of(),
        Map.of(),
        Set.of(),
        Set.of(),
        null,
        Set.of(),
        LoopPlan.NONE,
        CachedValues.NONE,
        false);
  }

  public MethodPlan {
    shapes = Collections.unmodifiableMap(shapes);
    nonEscaping = view(nonEscaping);
    iteratorSteps = iteratorSteps.isEmpty() ? Map.of() : Collections.unmodifiableMap(iteratorSteps);
    redundant = view(redundant);
    firstWrites = view(firstWrites);
    allocations = view(allocations);
  }

  /** The analyses hand their sets over, so copies are not needed. */
  private static Set<AbstractInsnNode> view(Set<AbstractInsnNode> set) {
    return set.isEmpty() ? Set.of() : Collections.unmodifiableSet(set);
  }
}
