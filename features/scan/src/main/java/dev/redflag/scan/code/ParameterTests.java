package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.StepReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Finds the branches that a constant argument decides. A constant is a small number, which also
 * stands for a boolean and for null, or the {@link CodeSymbol} of an enum constant.
 */
final class ParameterTests {
  /** A comparison of a variable with a constant. */
  record Test(JumpInsnNode jump, int slot, Object constant, int operands) {
    boolean jumpsFor(Object value) {
      boolean ifEqual =
          switch (jump.getOpcode()) {
            case Opcodes.IFEQ, Opcodes.IFNULL, Opcodes.IF_ICMPEQ, Opcodes.IF_ACMPEQ -> true;
            default -> false;
          };
      return ifEqual == constant.equals(value);
    }
  }

  private ParameterTests() {}

  /** Returns the tests of each parameter that the method never changes, by its index. */
  static Map<Integer, List<Test>> in(MethodNode method) {
    Map<Integer, List<Test>> bySlot = new HashMap<>();
    BitSet changed = new BitSet();
    for (AbstractInsnNode insn : method.instructions) {
      Test test = insn instanceof JumpInsnNode jump ? testAt(jump) : null;
      if (test != null) {
        bySlot.computeIfAbsent(test.slot, key -> new ArrayList<>()).add(test);
      } else if (insn instanceof VarInsnNode store && store.getOpcode() >= Opcodes.ISTORE) {
        changed.set(store.var);
      } else if (insn instanceof IincInsnNode increment) {
        changed.set(increment.var);
      }
    }
    Map<Integer, List<Test>> tests = new HashMap<>();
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
  static BitSet skippedSteps(
      String owner, MethodNode method, int parameter, Object value, Predicate<Object> isConstant) {
    for (Test test : in(method).getOrDefault(parameter, List.of())) {
      if (!isConstant.test(test.constant)) {
        continue;
      }
      method.instructions.insertBefore(
          test.jump, new InsnNode(test.operands == 1 ? Opcodes.POP : Opcodes.POP2));
      if (test.jumpsFor(value)) {
        test.jump.setOpcode(Opcodes.GOTO);
      } else {
        method.instructions.remove(test.jump);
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

  private static @Nullable Test testAt(JumpInsnNode jump) {
    AbstractInsnNode last = jump.getPrevious();
    int operands =
        switch (jump.getOpcode()) {
          case Opcodes.IFEQ, Opcodes.IFNE, Opcodes.IFNULL, Opcodes.IFNONNULL -> 1;
          case Opcodes.IF_ICMPEQ, Opcodes.IF_ICMPNE, Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE -> 2;
          default -> 0;
        };
    if (operands == 1 && last instanceof VarInsnNode load) {
      return new Test(jump, load.var, 0, operands);
    }
    Object constant = operands == 2 ? constantOf(last) : null;
    if (constant != null && last.getPrevious() instanceof VarInsnNode load) {
      return new Test(jump, load.var, constant, operands);
    }
    return null;
  }

  /** The constants of an enum are static fields of its own type. */
  private static @Nullable Object constantOf(AbstractInsnNode insn) {
    if (insn instanceof FieldInsnNode field
        && field.getOpcode() == Opcodes.GETSTATIC
        && field.desc.equals('L' + field.owner + ';')) {
      return new CodeSymbol(field.owner, field.name, field.desc);
    }
    int number = StepReader.smallConstantOf(insn);
    return number < 0 ? null : number;
  }
}
