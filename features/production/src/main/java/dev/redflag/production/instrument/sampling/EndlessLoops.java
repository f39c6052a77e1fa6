package dev.redflag.production.instrument.sampling;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the accesses in loops that may run for the life of their thread. A running method keeps its
 * code when its class is retransformed, so these accesses can be sampled only if they have hooks
 * from the start.
 *
 * <p>Such a loop has no exit, or one exit that depends on a clock, on the thread's interrupt status
 * or on a boolean variable.
 */
@NullMarked
public final class EndlessLoops {
  private static final Set<String> CONDITIONS =
      Set.of("nanoTime", "currentTimeMillis", "interrupted", "isInterrupted");

  private EndlessLoops() {}

  /**
   * Returns the instructions in such loops. Those in nested loops are left out, because they run
   * most often.
   */
  static Set<AbstractInsnNode> instructionsIn(MethodNode method) {
    InsnList code = method.instructions;
    Map<Integer, Integer> loops = loops(code);
    Set<AbstractInsnNode> found = new HashSet<>();
    for (Map.Entry<Integer, Integer> loop : loops.entrySet()) {
      if (isEndless(code, loop.getKey(), loop.getValue())) {
        for (int i = loop.getKey() + 1; i < loop.getValue(); i = loops.getOrDefault(i, i) + 1) {
          found.add(code.get(i));
        }
      }
    }
    return found;
  }

  /** Returns true if a method has any loop, and so may stay busy without calling others. */
  public static boolean hasLoop(MethodNode method) {
    return !loops(method.instructions).isEmpty();
  }

  public static boolean hasEndlessLoop(MethodNode method) {
    return !instructionsIn(method).isEmpty();
  }

  /** Maps the first instruction of each loop to its last. */
  private static Map<Integer, Integer> loops(InsnList code) {
    Map<Integer, Integer> loops = new HashMap<>();
    for (AbstractInsnNode instruction : code) {
      if (instruction instanceof JumpInsnNode jump
          && code.indexOf(jump.label) < code.indexOf(jump)) {
        loops.put(code.indexOf(jump.label), code.indexOf(jump));
      }
    }
    return loops;
  }

  private static boolean isEndless(InsnList code, int first, int last) {
    boolean hasCondition = false;
    for (int i = first; i <= last; i++) {
      AbstractInsnNode instruction = code.get(i);
      hasCondition |= isCondition(instruction);
      if (instruction instanceof JumpInsnNode jump) {
        boolean leaves =
            code.indexOf(jump.label) > last || (i == last && jump.getOpcode() != Opcodes.GOTO);
        if (leaves && !hasCondition) {
          return false;
        }
        hasCondition = false;
      } else if (instruction.getOpcode() >= Opcodes.IRETURN
          && instruction.getOpcode() <= Opcodes.RETURN) {
        return false;
      }
    }
    return true;
  }

  private static boolean isCondition(AbstractInsnNode instruction) {
    if (instruction instanceof MethodInsnNode call) {
      return CONDITIONS.contains(call.name)
          || (call.owner.endsWith("/AtomicBoolean") && call.name.equals("get"));
    }
    return instruction instanceof FieldInsnNode field && field.desc.equals("Z");
  }
}
