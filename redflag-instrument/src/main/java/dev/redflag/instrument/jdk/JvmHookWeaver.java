package dev.redflag.instrument.jdk;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Inserts the calls of {@code JvmHook} into {@link Runtime#halt} and {@code
 * System.getSecurityManager}. Neither call needs a larger operand stack.
 */
@NullMarked
public final class JvmHookWeaver extends ClassVisitor {
  private static final String HOOK = "java/redflag/JvmHook";

  private JvmHookWeaver(ClassVisitor next) {
    super(Opcodes.ASM9, next);
  }

  /** Returns {@link Runtime} or {@link System} with its hook. */
  public static byte[] weave(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new JvmHookWeaver(writer), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
    return switch (name) {
      case "halt" -> new Halt(next);
      case "getSecurityManager" -> new SecurityManagerResult(next);
      default -> next;
    };
  }

  private static final class Halt extends MethodVisitor {
    Halt(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (name.equals("beforeHalt")) {
        super.visitVarInsn(Opcodes.ILOAD, 1);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "onHalt", "(I)V", false);
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }
  }

  private static final class SecurityManagerResult extends MethodVisitor {
    SecurityManagerResult(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.ARETURN) {
        String descriptor = "(Ljava/lang/Object;)Ljava/lang/Object;";
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "applicable", descriptor, false);
        super.visitTypeInsn(Opcodes.CHECKCAST, "java/lang/SecurityManager");
      }
      super.visitInsn(opcode);
    }
  }
}
