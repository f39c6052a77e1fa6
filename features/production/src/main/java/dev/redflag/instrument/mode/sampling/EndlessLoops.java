package dev.redflag.instrument.mode.sampling;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.jdk.WatchableCalls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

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

  /** An instruction of a class. */
  public record Position(String method, String descriptor, int index) {
    /** Returns the position of an access. */
    public static Position of(AccessSite access) {
      return new Position(access.method(), access.descriptor(), access.index());
    }
  }

  private EndlessLoops() {}

  /**
   * Returns the accesses and calls in such loops. Those in nested loops are left out, because they
   * run most often.
   */
  public static Set<Position> accessesIn(byte[] classFile) {
    Set<Position> found = new HashSet<>();
    RecordedMethod.Reader reader = new RecordedMethod.Reader(classFile);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return new RecordedMethod(reader, access, name, descriptor, signature, exceptions) {
              @Override
              public void visitEnd() {
                addAccesses(this, found);
              }
            };
          }
        },
        ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return found;
  }

  private static void addAccesses(RecordedMethod method, Set<Position> found) {
    InsnList code = method.instructions;
    Map<Integer, Integer> loops = new HashMap<>(); // from the first instruction to the last
    for (AbstractInsnNode instruction : code) {
      if (instruction instanceof JumpInsnNode jump
          && code.indexOf(jump.label) < code.indexOf(jump)) {
        loops.merge(code.indexOf(jump.label), code.indexOf(jump), Math::max);
      }
    }
    loops.forEach(
        (first, last) -> {
          if (!isEndless(code, first, last)) {
            return;
          }
          int[] indices = method.indices();
          for (int i = first + 1; i < last; i = loops.getOrDefault(i, i) + 1) {
            AbstractInsnNode instruction = code.get(i);
            if (Instructions.isAccess(instruction.getOpcode())
                || (instruction instanceof MethodInsnNode call
                    && WatchableCalls.isWatchable(call))) {
              found.add(new Position(method.name, method.desc, indices[i]));
            }
          }
        });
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
