package dev.redflag.explore.instrument;

import dev.redflag.instrument.flow.Instructions;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the loops of the form {@code while (!stop)} or {@code while (isRunning())} that have no
 * other way out. While that read stays stale, such a loop is endless, whatever it computes.
 */
final class OnlyExits {
  private OnlyExits() {}

  /** Returns the indices of their reads or calls. */
  static BitSet in(ClassNode owner, AbstractInsnNode[] code) {
    List<AbstractInsnNode> all = List.of(code);
    BitSet reads = new BitSet();
    for (int last = 0; last < code.length; last++) {
      int first = code[last] instanceof JumpInsnNode jump ? all.indexOf(jump.label) : last;
      int exit = first < last ? onlyExit(all.subList(first, last + 1)) : -1;
      if (exit > 0 && testsFlag(owner, all.subList(first, last + 1), exit)) {
        reads.set(first + exit - 1);
      }
    }
    return reads;
  }

  /** Returns the index of the instruction that can leave a loop, or -1 unless there is just one. */
  private static int onlyExit(List<AbstractInsnNode> loop) {
    int last = loop.size() - 1;
    int exit = loop.get(last).getOpcode() == Opcodes.GOTO ? -1 : last;
    for (int i = 0; i < last; i++) {
      AbstractInsnNode insn = loop.get(i);
      int opcode = insn.getOpcode();
      if (insn instanceof JumpInsnNode jump
          ? !loop.contains(jump.label)
          : (Instructions.isReturn(insn.getOpcode())
              || opcode == Opcodes.ATHROW
              || opcode == Opcodes.TABLESWITCH
              || opcode == Opcodes.LOOKUPSWITCH)) {
        if (exit >= 0) {
          return -1;
        }
        exit = i;
      }
    }
    return exit;
  }

  /** Returns true if a jump depends only on a field or a getter, which the loop does not change. */
  private static boolean testsFlag(ClassNode owner, List<AbstractInsnNode> loop, int exit) {
    int opcode = loop.get(exit).getOpcode();
    boolean unary =
        (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE)
            || opcode == Opcodes.IFNULL
            || opcode == Opcodes.IFNONNULL;
    AbstractInsnNode test = loop.get(exit - 1);
    String type =
        test instanceof FieldInsnNode field
            ? field.desc
            : ((test instanceof MethodInsnNode call && call.desc.startsWith("()"))
                ? call.desc.substring(2)
                : "");
    return unary && !type.isEmpty() && !mayEnd(owner, loop, type, new HashSet<>());
  }

  /**
   * Returns true if code, or a method of its class that it calls, throws or writes a field of a
   * type.
   */
  private static boolean mayEnd(
      ClassNode owner, Iterable<AbstractInsnNode> code, String type, Set<MethodNode> visited) {
    for (AbstractInsnNode insn : code) {
      int opcode = insn.getOpcode();
      if (opcode == Opcodes.ATHROW
          || ((opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC)
              && ((FieldInsnNode) insn).desc.equals(type))) {
        return true;
      }
      MethodNode called = insn instanceof MethodInsnNode call ? find(owner, call) : null;
      if (called != null && !visited.contains(called)) {
        visited.add(called);
        if (mayEnd(owner, called.instructions, type, visited)) {
          return true;
        }
      }
    }
    return false;
  }

  private static @Nullable MethodNode find(ClassNode owner, MethodInsnNode call) {
    return call.owner.equals(owner.name)
        ? Instructions.methodOf(owner, call.name, call.desc)
        : null;
  }

  /** Returns true if the result of a method depends only on the one field that it reads. */
  static boolean isGetter(AbstractInsnNode[] code) {
    int reads = 0;
    for (AbstractInsnNode insn : code) {
      int opcode = insn.getOpcode();
      if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
        reads++;
      } else if (opcode > Opcodes.ALOAD
          && !(insn instanceof JumpInsnNode)
          && !Instructions.isReturn(insn.getOpcode())) {
        return false;
      }
    }
    return reads == 1;
  }
}
