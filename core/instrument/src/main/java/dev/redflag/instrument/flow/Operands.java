package dev.redflag.instrument.flow;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Lets inserted code reach an operand that lies below others on the operand stack. */
@NullMarked
public final class Operands {
  private Operands() {}

  /**
   * Returns code that runs with the topmost operands set aside. They wait in unused locals, which
   * no stack map frame mentions.
   *
   * @param operands their types, deepest first
   */
  public static InsnList below(Type[] operands, int firstFreeLocal, AbstractInsnNode... code) {
    InsnList around = new InsnList();
    for (AbstractInsnNode insn : code) {
      around.add(insn);
    }
    int local = firstFreeLocal;
    for (Type operand : operands) {
      around.insert(new VarInsnNode(operand.getOpcode(Opcodes.ISTORE), local));
      around.add(new VarInsnNode(operand.getOpcode(Opcodes.ILOAD), local));
      local += operand.getSize();
    }
    return around;
  }

  /** Returns the operands that lie above the object, or the array index, of an access or a call. */
  public static Type[] aboveTarget(AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      return Type.getArgumentTypes(call.desc);
    } else if (insn.getOpcode() == Opcodes.PUTFIELD) {
      return new Type[] {Type.getType(((FieldInsnNode) insn).desc)};
    }
    int opcode = insn.getOpcode();
    return Elements.isStore(opcode) ? new Type[] {Elements.storedType(opcode)} : new Type[0];
  }
}
