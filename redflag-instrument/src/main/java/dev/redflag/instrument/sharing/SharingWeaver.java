package dev.redflag.instrument.sharing;

import dev.redflag.runtime.site.ClassUse;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Gives a class that is written for several threads a field for the last user of an instance, and
 * the hooks that compare it with the current thread. It adds no branch, so the stack map frames
 * stay valid.
 */
public final class SharingWeaver extends ClassVisitor {
  private static final String HOOK = "java/redflag/Hook";
  private static final int EXTRA_STACK = 4;

  private final ClassSummary summary;
  private final String name;
  private final boolean hasUserField;

  private SharingWeaver(ClassVisitor next, ClassSummary summary, boolean hasUserField) {
    super(Opcodes.ASM9, next);
    this.summary = summary;
    this.name = summary.name().replace('.', '/');
    this.hasUserField = hasUserField;
  }

  /**
   * Instruments a class that may already have the detector's hooks.
   *
   * @param hasUserField whether the class gets the field. A redefinition must not change that.
   */
  public static byte[] weave(byte[] bytes, ClassSummary summary, boolean hasUserField) {
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new SharingWeaver(writer, summary, hasUserField), 0);
    return writer.toByteArray();
  }

  /**
   * Instruments the class of a method reference, so that its concurrent receiver counts for its
   * host.
   */
  public static byte[] weaveReference(byte[] bytes, ClassUse host) {
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String method,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return new MethodVisitor(
                Opcodes.ASM9,
                super.visitMethod(access, method, descriptor, signature, exceptions)) {
              @Override
              public void visitFieldInsn(int opcode, String owner, String field, String type) {
                super.visitFieldInsn(opcode, owner, field, type);
                if (opcode == Opcodes.GETFIELD && SharedTypes.holdsConcurrent(type)) {
                  super.visitInsn(Opcodes.DUP);
                  super.visitLdcInsn(host.id);
                  super.visitMethodInsn(
                      Opcodes.INVOKESTATIC, HOOK, "usingCaptured", "(Ljava/lang/Object;I)V", false);
                }
              }
            };
          }
        },
        0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String method,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor next = super.visitMethod(access, method, descriptor, signature, exceptions);
    boolean skips =
        method.equals("<clinit>")
            || method.equals("finalize")
            || (access & Opcodes.ACC_BRIDGE) != 0;
    return skips ? next : new Code(next, access, method.equals("<init>"));
  }

  @Override
  public void visitEnd() {
    if (hasUserField) {
      int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_TRANSIENT | Opcodes.ACC_SYNTHETIC;
      super.visitField(access, ClassUse.USER_FIELD, "J", null, null).visitEnd();
    }
    super.visitEnd();
  }

  private final class Code extends MethodVisitor {
    private final int access;
    private final boolean isConstructor;

    Code(MethodVisitor next, int access, boolean isConstructor) {
      super(Opcodes.ASM9, next);
      this.access = access;
      this.isConstructor = isConstructor;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if ((access & Opcodes.ACC_STATIC) != 0) {
        // A class without state can only lock what it is given, so running its code shares it.
        if ((access & Opcodes.ACC_SYNCHRONIZED) != 0
            || (summary.synchronizes() && summary.isStateless())) {
          call("usingStatics", "(I)V", name);
        }
      } else if (hasUserField && isConstructor) {
        // A constructor may set a field of its own class before it calls super().
        super.visitVarInsn(Opcodes.ALOAD, 0);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "creator", "()J", false);
        super.visitFieldInsn(Opcodes.PUTFIELD, name, ClassUse.USER_FIELD, "J");
      } else if (hasUserField) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
        super.visitInsn(Opcodes.DUP);
        super.visitFieldInsn(Opcodes.GETFIELD, name, ClassUse.USER_FIELD, "J"); // this, user
        call("using", "(Ljava/lang/Object;JI)V", name);
      }
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
      boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
      boolean isInherited = owner.equals(name) && !summary.declared().contains(field);
      String declaring = isInherited ? summary.superName() : owner;
      boolean ofOther = SharedTypes.isStateOfOther(name, opcode, declaring, field, descriptor);
      boolean own = hasUserField && owner.equals(name) && summary.staticState().contains(field);
      if (isStatic && (own || ofOther)) {
        call("usingStatics", "(I)V", declaring);
      } else if ((ofOther && mayHaveUserField(owner, descriptor))
          || isOwnInStaticMethod(opcode, owner, field)) {
        super.visitInsn(Opcodes.DUP);
        call("using", "(Ljava/lang/Object;I)V", declaring);
      }
      super.visitFieldInsn(opcode, owner, field, descriptor);
    }

    /**
     * Compilers put lambdas and accessors into static methods, which get the instance as an
     * argument.
     */
    private boolean isOwnInStaticMethod(int opcode, String owner, String field) {
      return hasUserField
          && opcode == Opcodes.GETFIELD
          && (access & Opcodes.ACC_STATIC) != 0
          && owner.equals(name)
          && field.indexOf('$') < 0;
    }

    /** An enclosing class is loaded before the code that uses its instances. */
    private boolean mayHaveUserField(String owner, String descriptor) {
      return SharedTypes.mayHoldConcurrent(descriptor)
          || ClassUse.of(owner.replace('/', '.')).hasUserField;
    }

    private void call(String hook, String descriptor, String owner) {
      int id = ClassUse.of(owner.replace('/', '.')).id;
      if (id <= Short.MAX_VALUE) {
        super.visitIntInsn(Opcodes.SIPUSH, id);
      } else {
        super.visitLdcInsn(id);
      }
      super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, hook, descriptor, false);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + EXTRA_STACK, maxLocals);
    }
  }
}
