package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.flow.OperandStack;
import dev.redflag.instrument.flow.Symbol;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds a constructor's writes to its own object that come before any other code can have a
 * reference to it. No other thread can access such a field at the same time.
 *
 * <p>The search counts the copies of {@code this} on the operand stack. It ends when one disappears
 * in any way but a field access or the constructor of {@code Object}, when two paths meet with
 * different counts, and at the first loop or switch. Up to there control flows only forward, so
 * each earlier instruction has been searched.
 */
@NullMarked
final class UnsharedWrites {
  private UnsharedWrites() {}

  static Set<AbstractInsnNode> of(MethodFacts facts) {
    if (!facts.isConstructor() || !facts.method.tryCatchBlocks.isEmpty() || facts.losesThis()) {
      return Set.of();
    }
    Set<AbstractInsnNode> writes = new HashSet<>();
    Map<AbstractInsnNode, Integer> atTargets = new HashMap<>();
    @Nullable OperandStack<Symbol>[] stacks = facts.symbols();
    int copies = 0;
    for (int i = 0; stacks != null && i < facts.original.length && !facts.inLoops()[i]; i++) {
      AbstractInsnNode insn = facts.original[i];
      OperandStack<Symbol> stack = stacks[i];
      AbstractInsnNode target = insn instanceof JumpInsnNode jump ? jump.label : insn;
      if (atTargets.getOrDefault(target, copies) != copies
          || (stack != null && copiesOfThis(stack) != copies)
          || insn instanceof TableSwitchInsnNode
          || insn instanceof LookupSwitchInsnNode) {
        break;
      } else if (insn instanceof JumpInsnNode) {
        atTargets.put(target, copies);
      } else if (insn instanceof VarInsnNode load && load.var == 0) {
        copies++;
      } else if (stack != null) {
        copies += harmlessChange(insn, stack);
        if (insn.getOpcode() == Opcodes.PUTFIELD
            && isThis(stack.peek(2))
            && !isThis(stack.peek(1))) {
          writes.add(insn);
        }
      }
    }
    return Collections.unmodifiableSet(writes);
  }

  /** Returns how an instruction that does not share the object changes the number of copies. */
  private static int harmlessChange(AbstractInsnNode insn, OperandStack<Symbol> stack) {
    if (insn instanceof MethodInsnNode call) {
      boolean isOfObject = call.owner.equals("java/lang/Object") && call.name.equals("<init>");
      return isOfObject && isThis(stack.peek(1)) ? -1 : 0;
    }
    return switch (insn.getOpcode()) {
      case Opcodes.DUP -> isThis(stack.peek(1)) ? 1 : 0;
      case Opcodes.GETFIELD -> isThis(stack.peek(1)) ? -1 : 0;
      case Opcodes.PUTFIELD -> isThis(stack.peek(2)) ? -1 : 0;
      default -> 0;
    };
  }

  private static int copiesOfThis(OperandStack<Symbol> stack) {
    int copies = 0;
    for (int depth = 1; depth <= stack.size(); depth++) {
      copies += isThis(stack.peek(depth)) ? 1 : 0;
    }
    return copies;
  }

  private static boolean isThis(Symbol value) {
    return value.variable() == 0;
  }
}
