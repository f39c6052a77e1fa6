package dev.redflag.instrument.jdk;

import dev.redflag.instrument.classfile.MethodPatch;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts the calls of {@code JvmHook} into {@link Runtime#halt} and {@code
 * System.getSecurityManager}. Neither call needs a larger operand stack.
 */
@NullMarked
public final class JvmHookWeaver extends MethodPatch {
  private static final String HOOK = "java/redflag/JvmHook";

  private JvmHookWeaver() {
    super("halt", "getSecurityManager");
  }

  /** Returns {@link Runtime} or {@link System} with its hook. */
  public static byte @Nullable [] weave(byte[] bytes) {
    return new JvmHookWeaver().applyTo(bytes);
  }

  @Override
  protected boolean tryPatch(MethodNode method) {
    for (AbstractInsnNode insn : method.instructions.toArray()) {
      MethodNode hook = new MethodNode();
      if (insn instanceof MethodInsnNode call && call.name.equals("beforeHalt")) {
        hook.visitVarInsn(Opcodes.ILOAD, 1);
        hook.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "onHalt", "(I)V", false);
      } else if (insn.getOpcode() == Opcodes.ARETURN) { // security manager
        String descriptor = "(Ljava/lang/Object;)Ljava/lang/Object;";
        hook.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "applicable", descriptor, false);
        hook.visitTypeInsn(Opcodes.CHECKCAST, "java/lang/SecurityManager");
      }
      method.instructions.insertBefore(insn, hook.instructions);
    }
    return true;
  }
}
