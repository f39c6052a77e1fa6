package dev.redflag.instrument.flow;

import dev.redflag.happensbefore.HiddenState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Finds the stores by which a coverage tool sets its probes: of true, at a constant index, to the
 * array in a variable that was set once, to what the tool's own method returned.
 */
public final class ProbeStores {
  private ProbeStores() {}

  /** The stores among a method's instructions. */
  public static Set<AbstractInsnNode> find(AbstractInsnNode[] code, HiddenState hidden) {
    int variable = -1;
    Set<AbstractInsnNode> stores = Set.of();
    for (AbstractInsnNode insn : code) {
      if (insn.getOpcode() == Opcodes.ASTORE && isProbes(before(insn), hidden)) {
        variable = ((VarInsnNode) insn).var;
      } else if (insn.getOpcode() == Opcodes.BASTORE && variable >= 0 && sets(insn, variable)) {
        if (stores.isEmpty()) {
          stores = new HashSet<>();
        }
        stores.add(insn);
      }
    }
    return stores;
  }

  /** Returns the stores of a method, without counting them as unchecked code. */
  public static Set<AbstractInsnNode> find(AbstractInsnNode[] code) {
    return find(code, uncounted());
  }

  /** Returns the instructions of a method without these stores and their operands. */
  static AbstractInsnNode[] without(Set<AbstractInsnNode> stores, AbstractInsnNode[] code) {
    if (stores.isEmpty()) {
      return code;
    }
    List<AbstractInsnNode> kept = new ArrayList<>();
    for (AbstractInsnNode insn : code) {
      if (stores.contains(insn)) {
        kept.subList(kept.size() - 3, kept.size()).clear();
      } else {
        kept.add(insn);
      }
    }
    return kept.toArray(new AbstractInsnNode[0]);
  }

  /** Removes the probes from a copy of a method that is only analyzed. */
  public static void removeFrom(InsnList code) {
    for (AbstractInsnNode store : find(code.toArray())) {
      for (int operand = 0; operand < 3; operand++) {
        code.remove(before(store));
      }
      code.remove(store);
    }
    for (AbstractInsnNode insn : code.toArray()) {
      if (insn.getOpcode() == Opcodes.ASTORE && isProbes(before(insn), uncounted())) {
        if (before(insn).getOpcode() == Opcodes.CHECKCAST) {
          code.remove(before(insn));
        }
        code.set(before(insn), new InsnNode(Opcodes.ACONST_NULL));
      }
    }
  }

  private static HiddenState uncounted() {
    return HiddenState.ofRun().loggingTo(new ArrayList<>());
  }

  private static boolean isProbes(AbstractInsnNode insn, HiddenState hidden) {
    AbstractInsnNode made =
        insn != null && insn.getOpcode() == Opcodes.CHECKCAST ? before(insn) : insn;
    if (made instanceof MethodInsnNode call) {
      return call.desc.endsWith(")[Z") && hidden.hidesProbesOf(call.name);
    }
    return made instanceof LdcInsnNode constant
        && constant.cst instanceof ConstantDynamic dynamic
        && hidden.hidesProbesOf(dynamic.getBootstrapMethod().getName());
  }

  private static boolean sets(AbstractInsnNode store, int variable) {
    AbstractInsnNode value = before(store);
    AbstractInsnNode index = value == null ? null : before(value);
    AbstractInsnNode array = index == null ? null : before(index);
    return array instanceof VarInsnNode load
        && value.getOpcode() == Opcodes.ICONST_1
        && load.getOpcode() == Opcodes.ALOAD
        && load.var == variable;
  }

  private static AbstractInsnNode before(AbstractInsnNode insn) {
    AbstractInsnNode previous = insn.getPrevious();
    while (previous != null && !Instructions.isReal(previous)) {
      previous = previous.getPrevious();
    }
    return previous;
  }
}
