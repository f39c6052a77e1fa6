package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.Instructions;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The end of an iteration: {@code i += step} or {@code i = i + step}, and then a jump.
 *
 * @param insn the instruction that changes the counter
 * @param counter the local that holds the counter
 * @param step a constant other than 0
 * @param jump the jump that follows
 */
@NullMarked
public record Increment(AbstractInsnNode insn, int counter, int step, JumpInsnNode jump) {
  /** Returns the increment that ends with an instruction, if there is one. */
  static @Nullable Increment at(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if ((opcode != Opcodes.IINC && opcode != Opcodes.ISTORE)
        || !(Instructions.nextReal(insn) instanceof JumpInsnNode jump)
        || jump.getOpcode() != Opcodes.GOTO) {
      return null;
    }
    int counter = insn instanceof IincInsnNode iinc ? iinc.var : ((VarInsnNode) insn).var;
    int step = insn instanceof IincInsnNode iinc ? iinc.incr : stepBefore(insn, counter);
    return step == 0 ? null : new Increment(insn, counter, step, jump);
  }

  /** Returns whether the counter changes by one, in a single instruction. */
  boolean isUnit() {
    return insn.getOpcode() == Opcodes.IINC && Math.abs(step) == 1;
  }

  /** Returns the constant of {@code counter + constant} before a store, and otherwise 0. */
  private static int stepBefore(AbstractInsnNode store, int counter) {
    AbstractInsnNode sum = store.getPrevious();
    AbstractInsnNode constant = sum == null ? null : sum.getPrevious();
    if (constant == null
        || !(constant.getPrevious() instanceof VarInsnNode load)
        || load.getOpcode() != Opcodes.ILOAD
        || load.var != counter) {
      return 0;
    }
    return switch (store.getPrevious().getOpcode()) {
      case Opcodes.IADD -> valueOf(constant);
      case Opcodes.ISUB -> -valueOf(constant);
      default -> 0;
    };
  }

  private static int valueOf(AbstractInsnNode constant) {
    int opcode = constant.getOpcode();
    if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.ICONST_5) {
      return opcode - Opcodes.ICONST_0;
    }
    boolean isPush = opcode == Opcodes.BIPUSH || opcode == Opcodes.SIPUSH;
    return isPush ? ((IntInsnNode) constant).operand : 0;
  }
}
