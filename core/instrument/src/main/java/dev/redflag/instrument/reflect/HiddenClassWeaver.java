package dev.redflag.instrument.reflect;

import dev.redflag.instrument.classfile.MethodPatch;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Weaves the two places of the JDK by which hidden classes come into being: the method that defines
 * one hands its bytes to a hook, and the archive that has classes of lambdas ready made gives none.
 */
public final class HiddenClassWeaver extends MethodPatch {
  private static final String DEFINER = "java/lang/invoke/MethodHandles$Lookup$ClassDefiner";
  private static final String LOOKUP = "Ljava/lang/invoke/MethodHandles$Lookup;";
  private static final String DEFINE = "defineClass";
  private static final String DEFINE_DESCRIPTOR = "(ZLjava/lang/Object;)Ljava/lang/Class;";
  private static final String ARCHIVE = "java/lang/invoke/LambdaProxyClassArchive";
  private static final String FIND = "find";
  private static final String HOOK = "java/redflag/Hook";
  private static final String HOOK_METHOD = "defined";
  private static final String HOOK_DESCRIPTOR = "([B" + LOOKUP + "I)[B";

  private HiddenClassWeaver(String method) {
    super(method);
  }

  /** Whether a class is one of those. */
  public static boolean concerns(String internalName) {
    return DEFINER.equals(internalName) || ARCHIVE.equals(internalName);
  }

  /** Weaves it. Where the method is not there the class is left as it is, and null returned. */
  public static byte[] weave(String internalName, byte[] bytes) {
    return new HiddenClassWeaver(internalName.equals(DEFINER) ? DEFINE : FIND).applyTo(bytes);
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if (method.name.equals(FIND) && method.desc.endsWith(")Ljava/lang/Class;")) {
      method.instructions.clear();
      method.tryCatchBlocks.clear();
      method.localVariables = null;
      method.visitInsn(Opcodes.ACONST_NULL);
      method.visitInsn(Opcodes.ARETURN);
      return true;
    } else if (!method.desc.equals(DEFINE_DESCRIPTOR)) {
      return false;
    }
    for (AbstractInsnNode insn : method.instructions) {
      if (insn.getOpcode() == Opcodes.GETFIELD && ((FieldInsnNode) insn).desc.equals("[B")) {
        MethodNode hook = new MethodNode(); // bytes
        hook.visitVarInsn(Opcodes.ALOAD, 0);
        hook.visitFieldInsn(Opcodes.GETFIELD, DEFINER, "lookup", LOOKUP); // bytes lookup
        hook.visitVarInsn(Opcodes.ALOAD, 0);
        hook.visitFieldInsn(Opcodes.GETFIELD, DEFINER, "classFlags", "I"); // bytes lookup flags
        hook.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, HOOK_METHOD, HOOK_DESCRIPTOR, false);
        method.instructions.insert(insn, hook.instructions); // bytes
        method.maxStack += 2;
        return true; // what follows dumps the class for debugging
      }
    }
    return false;
  }
}
