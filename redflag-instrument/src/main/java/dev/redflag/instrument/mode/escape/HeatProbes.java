package dev.redflag.instrument.mode.escape;

import static dev.redflag.instrument.mode.escape.EscapeHooks.hook;

import dev.redflag.instrument.flow.Elements;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Inserts the hook that reports which object a site accesses, so that hot sites can be found. */
@NullMarked
final class HeatProbes {
  private HeatProbes() {}

  /** Instruments an access or a call. A call without a receiver gets no hook. */
  static void weave(MethodNode method, AbstractInsnNode insn, int site) {
    int opcode = insn.getOpcode();
    InsnList copy = new InsnList(); // pushes the accessed object
    Type[] saved = {};
    if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
      copy.add(new InsnNode(Opcodes.ACONST_NULL));
    } else if (insn instanceof FieldInsnNode field) {
      saved = opcode == Opcodes.PUTFIELD ? new Type[] {Type.getType(field.desc)} : saved;
      copy.add(new InsnNode(Opcodes.DUP));
    } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SASTORE) {
      saved = opcode >= Opcodes.IASTORE ? new Type[] {Elements.storedType(opcode)} : saved;
      copy.add(new InsnNode(Opcodes.DUP2)); // array index array index
      copy.add(new InsnNode(Opcodes.POP)); // array index array
    } else if (insn instanceof MethodInsnNode call
        && opcode != Opcodes.INVOKESTATIC
        && !call.name.equals("<init>")) {
      saved = Type.getArgumentTypes(call.desc);
      copy.add(new InsnNode(Opcodes.DUP));
    } else {
      return;
    }
    copy.add(new LdcInsnNode(site));
    copy.add(hook("touched", "(Ljava/lang/Object;I)V"));
    int local = method.maxLocals;
    for (Type operand : saved) {
      copy.insert(new VarInsnNode(operand.getOpcode(Opcodes.ISTORE), local));
      copy.add(new VarInsnNode(operand.getOpcode(Opcodes.ILOAD), local));
      local += operand.getSize();
    }
    method.instructions.insertBefore(insn, copy);
  }
}
