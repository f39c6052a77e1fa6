package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.JumpTargets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;

/**
 * Chooses the element accesses whose checks are inlined, each with a local for its array's shadow.
 *
 * <p>Every such local is live across the slow path of every other check in its loop, so the JIT
 * compiler's work grows with the square of their number. A loop with many accesses, such as a round
 * of a cipher, therefore calls the general check instead.
 */
@NullMarked
final class ArrayShadows {
  private static final int MAX_PER_LOOP = 12;
  private static final int MAX_PER_METHOD = 24;

  private ArrayShadows() {}

  /**
   * Returns the chosen accesses.
   *
   * @param candidates the positions of the checked element accesses in loops, in ascending order
   */
  static List<AbstractInsnNode> choose(AbstractInsnNode[] code, List<Integer> candidates) {
    if (candidates.isEmpty()) {
      return List.of();
    }
    int[] loops = candidates.size() <= MAX_PER_LOOP ? new int[code.length] : innermostLoops(code);
    int[] accessesPerLoop = new int[code.length + 1];
    for (int position : candidates) {
      accessesPerLoop[loops[position]]++;
    }
    List<AbstractInsnNode> chosen = new ArrayList<>();
    for (int position : candidates) {
      if (accessesPerLoop[loops[position]] <= MAX_PER_LOOP && chosen.size() < MAX_PER_METHOD) {
        chosen.add(code[position]);
      }
    }
    return chosen;
  }

  /** Returns, per instruction, 1 plus the position of its innermost loop's head, or 0. */
  private static int[] innermostLoops(AbstractInsnNode[] code) {
    Map<LabelNode, Integer> earlierLabels = new HashMap<>();
    int[] loops = new int[code.length];
    for (int i = 0; i < code.length; i++) {
      if (code[i] instanceof LabelNode label) {
        earlierLabels.put(label, i);
      }
      for (LabelNode target : JumpTargets.of(code[i])) {
        int head = earlierLabels.getOrDefault(target, i);
        for (int k = head; k < i; k++) {
          loops[k] = Math.max(loops[k], head + 1);
        }
      }
    }
    return loops;
  }
}
