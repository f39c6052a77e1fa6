package dev.redflag.explore.instrument;

import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds statements such as {@code attempts++}, which add to a variable and discard the result. They
 * bring a loop closer to its end only if other code reads the variable.
 */
final class Increments {
  private static final Set<String> ATOMIC_METHODS =
      Set.of("incrementAndGet", "getAndIncrement", "addAndGet", "getAndAdd", "increment", "add");

  private Increments() {}

  /** Returns the instructions of all such statements. */
  static BitSet in(AbstractInsnNode[] code) {
    BitSet found = new BitSet();
    for (int i = 0; i < code.length; i++) {
      if (code[i].getOpcode() == Opcodes.IINC || isAtomic(code, i)) {
        found.set(i);
      } else if (i >= 3 && isSum(code[i - 2], code[i - 1]) && isCopied(code, i - 3, code[i])) {
        found.set(i - 3, i + 1);
      }
    }
    return found;
  }

  /**
   * Removes the increments of the fields that a loop also assigns otherwise. Such a field is a
   * cursor that wraps around, and no counter.
   */
  static void removeCursors(BitSet increments, AbstractInsnNode[] code, int first, int last) {
    Set<String> assigned = new HashSet<>();
    for (int i = first; i < last; i++) {
      String field = storedField(code[i]);
      if (field != null && !increments.get(i)) {
        assigned.add(field);
      }
    }
    for (int i = first; i < last; i++) {
      if (increments.get(i) && assigned.contains(storedField(code[i]))) {
        increments.clear(i - 3, i + 1);
      }
    }
  }

  private static @Nullable String storedField(AbstractInsnNode insn) {
    boolean stores = insn.getOpcode() == Opcodes.PUTFIELD || insn.getOpcode() == Opcodes.PUTSTATIC;
    return (stores && insn instanceof FieldInsnNode field) ? field.owner + '.' + field.name : null;
  }

  private static boolean isAtomic(AbstractInsnNode[] code, int index) {
    if (!(code[index] instanceof MethodInsnNode call)
        || !call.owner.startsWith("java/util/concurrent/atomic/")
        || call.owner.endsWith("Updater")
        || !ATOMIC_METHODS.contains(call.name)) {
      return false;
    }
    int next = code[index + 1].getOpcode();
    return call.desc.endsWith(")V") || next == Opcodes.POP || next == Opcodes.POP2;
  }

  private static boolean isSum(AbstractInsnNode operand, AbstractInsnNode operator) {
    return isConstant(operand)
        && (operator.getOpcode() == Opcodes.IADD || operator.getOpcode() == Opcodes.LADD);
  }

  static boolean isConstant(AbstractInsnNode insn) {
    return insn.getOpcode() >= Opcodes.ACONST_NULL && insn.getOpcode() <= Opcodes.LDC;
  }

  /** Returns true if an instruction stores into the variable that another one has loaded. */
  private static boolean isCopied(AbstractInsnNode[] code, int load, AbstractInsnNode store) {
    if (code[load] instanceof VarInsnNode from && store instanceof VarInsnNode to) {
      return from.var == to.var
          && to.getOpcode() - from.getOpcode() == Opcodes.ISTORE - Opcodes.ILOAD;
    }
    return code[load] instanceof FieldInsnNode from
        && store instanceof FieldInsnNode to
        && from.owner.equals(to.owner)
        && from.name.equals(to.name)
        && to.getOpcode() == from.getOpcode() + 1
        && (from.getOpcode() == Opcodes.GETSTATIC || code[load - 1].getOpcode() == Opcodes.DUP);
  }
}
