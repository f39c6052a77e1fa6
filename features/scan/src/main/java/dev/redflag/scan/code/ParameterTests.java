package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.StepReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/** Finds the branches that a constant argument decides: tests for false, zero and null. */
final class ParameterTests {
  private ParameterTests() {}

  /** Returns the tests of each parameter that the method never changes, by its index. */
  static Map<Integer, List<JumpInsnNode>> in(MethodNode method) {
    Map<Integer, List<JumpInsnNode>> bySlot = new HashMap<>();
    BitSet changed = new BitSet();
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof JumpInsnNode jump
          && (jumpsIfUnset(jump)
              || jump.getOpcode() == Opcodes.IFNE
              || jump.getOpcode() == Opcodes.IFNONNULL)
          && jump.getPrevious() instanceof VarInsnNode load) {
        bySlot.computeIfAbsent(load.var, key -> new ArrayList<>()).add(jump);
      } else if (insn instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE) {
        changed.set(store.var);
      } else if (insn instanceof IincInsnNode increment) {
        changed.set(increment.var);
      }
    }
    Map<Integer, List<JumpInsnNode>> tests = new HashMap<>();
    int index = (method.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    int slot = index;
    for (Type type : bySlot.isEmpty() ? new Type[0] : Type.getArgumentTypes(method.desc)) {
      if (bySlot.containsKey(slot) && !changed.get(slot)) {
        tests.put(index, bySlot.get(slot));
      }
      index++;
      slot += type.getSize();
    }
    return tests;
  }

  /** Returns the steps that cannot run for one value of a parameter. It changes the method. */
  static BitSet skippedSteps(String owner, MethodNode method, int parameter, boolean isSet) {
    for (JumpInsnNode jump : in(method).getOrDefault(parameter, List.of())) {
      method.instructions.insertBefore(jump, new InsnNode(Opcodes.POP));
      if (jumpsIfUnset(jump) == isSet) {
        method.instructions.remove(jump);
      } else {
        jump.setOpcode(Opcodes.GOTO);
      }
    }
    BitSet skipped = new BitSet();
    try {
      List<CodeStep> steps = StepReader.read(owner, method);
      for (int i = 0; i < steps.size(); i++) {
        skipped.set(i, steps.get(i).kind() == CodeStep.Kind.UNREACHABLE);
      }
    } catch (AnalyzerException e) {
      skipped.clear(); // Every step may run.
    }
    return skipped;
  }

  private static boolean jumpsIfUnset(JumpInsnNode jump) {
    return jump.getOpcode() == Opcodes.IFEQ || jump.getOpcode() == Opcodes.IFNULL;
  }
}
