package dev.redflag.instrument.reflect;

import dev.redflag.instrument.classfile.MethodPatch;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Weaves the one method of the JDK through which all reflection gets a class's fields: it hands its
 * result to a hook that leaves out the members of ours.
 */
public final class MemberFilterWeaver extends MethodPatch {
  private static final String CLASS = "jdk/internal/reflect/Reflection";
  private static final String METHOD = "filterFields";
  private static final String DESCRIPTOR =
      "(Ljava/lang/Class;[Ljava/lang/reflect/Field;)[Ljava/lang/reflect/Field;";
  private static final String HOOK = "java/redflag/Hook";
  private static final String HOOK_METHOD = "visibleFields";
  private static final String HOOK_DESCRIPTOR =
      "([Ljava/lang/reflect/Field;)[Ljava/lang/reflect/Field;";

  private MemberFilterWeaver() {
    super(METHOD);
  }

  /** Whether a class is the one that is woven here. */
  public static boolean concerns(String internalName) {
    return CLASS.equals(internalName);
  }

  /** Weaves it. Where the method is not there the class is left as it is, and null returned. */
  public static byte[] weave(byte[] bytes) {
    return new MemberFilterWeaver().applyTo(bytes);
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    if (!method.desc.equals(DESCRIPTOR)) {
      return false;
    }
    for (AbstractInsnNode insn : method.instructions.toArray()) {
      if (insn.getOpcode() == Opcodes.ARETURN) { // fields
        method.instructions.insertBefore(
            insn, new MethodInsnNode(Opcodes.INVOKESTATIC, HOOK, HOOK_METHOD, HOOK_DESCRIPTOR));
      }
    }
    return true;
  }
}
