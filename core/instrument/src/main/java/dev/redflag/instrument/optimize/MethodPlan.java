package dev.redflag.instrument.optimize;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * The results of the optional analyses of one method, which the emitters read. Every part may be
 * empty: with {@link #EMPTY}, each access is checked where it occurs.
 *
 * @param shapes what the code does with the value of each access, for classifying findings
 * @param nonEscaping accesses and calls on objects that do not escape, which need no check
 * @param unshared writes to an object that no other thread can have yet
 * @param redundant accesses whose races the check of another access finds
 * @param loops the loops whose array accesses are checked as ranges
 * @param cached the values that the method keeps in extra locals for its hooks
 * @param needsExpandedFrames whether a better plan is possible if the class is read again with
 *     expanded frames
 */
@NullMarked
public record MethodPlan(
    Map<AbstractInsnNode, Long> shapes,
    Set<AbstractInsnNode> nonEscaping,
    Set<AbstractInsnNode> unshared,
    Set<AbstractInsnNode> redundant,
    LoopPlan loops,
    CachedValues cached,
    boolean needsExpandedFrames) {

  /** The plan that requires no analysis and is valid for every method. */
  public static final MethodPlan EMPTY = ofShapes(Map.of());

  /** Returns a plan that has access shapes and no optimizations. */
  public static MethodPlan ofShapes(Map<AbstractInsnNode, Long> shapes) {
    return new MethodPlan(
        shapes, Set.of(), Set.of(), Set.of(), LoopPlan.NONE, CachedValues.NONE, false);
  }

  public MethodPlan {
    shapes = Collections.unmodifiableMap(shapes);
    nonEscaping = view(nonEscaping);
    unshared = view(unshared);
    redundant = view(redundant);
  }

  /** The analyses hand their sets over, so copies are not needed. */
  private static Set<AbstractInsnNode> view(Set<AbstractInsnNode> set) {
    return set.isEmpty() ? Set.of() : Collections.unmodifiableSet(set);
  }
}
