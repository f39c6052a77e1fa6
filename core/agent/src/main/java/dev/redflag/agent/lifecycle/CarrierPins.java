package dev.redflag.agent.lifecycle;

import static org.objectweb.asm.Opcodes.ACC_INTERFACE;
import static org.objectweb.asm.Opcodes.ACC_PRIVATE;
import static org.objectweb.asm.Opcodes.ACC_STATIC;
import static org.objectweb.asm.Opcodes.ACC_SYNCHRONIZED;
import static org.objectweb.asm.Opcodes.ACC_SYNTHETIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASM9;
import static org.objectweb.asm.Opcodes.ATHROW;
import static org.objectweb.asm.Opcodes.F_SAME1;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.MONITORENTER;

import dev.redflag.runtime.thread.OwnPackages;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Keeps hooks from unmounting virtual threads. Since JDK 24, a contended monitor unmounts a virtual
 * thread. Threads that spin until it goes on can then occupy all carriers forever. So each method
 * of the runtime that takes a monitor, or that reports a race, is wrapped in one that pins the
 * thread to its carrier.
 */
@NullMarked
public final class CarrierPins implements ClassFileTransformer {
  /** Ends the new name of a wrapped method. */
  public static final String SUFFIX = "$pinned";

  private static final int FIRST_JDK = 24;
  private static final String CONTINUATION = "jdk/internal/vm/Continuation";
  private static final String REPORTS = "dev/redflag/runtime/race/";

  private CarrierPins() {}

  /** Must follow {@link ModuleAccess#open}, and precede the loading of the runtime's classes. */
  public static void install(Instrumentation instrumentation) {
    if (Runtime.version().feature() >= FIRST_JDK) {
      OwnPackages.isRuntime(""); // The transformer must not have to load this class.
      instrumentation.addTransformer(new CarrierPins());
    }
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    boolean isHook =
        loader == null && name != null && OwnPackages.isUnscheduledRuntime(name.replace('/', '.'));
    return isHook ? pin(bytes) : null;
  }

  /** Returns a class with its wrappers, or null if it needs none. */
  public static byte @Nullable [] pin(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    Search search = new Search();
    boolean needsCode = reader.getClassName().startsWith(REPORTS) || mayHaveBlock(bytes);
    reader.accept(search, ClassReader.SKIP_DEBUG | (needsCode ? 0 : ClassReader.SKIP_CODE));
    if (search.methods.isEmpty()) {
      return null;
    }
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new Wrapping(writer, reader, search.methods), 0);
    return writer.toByteArray();
  }

  /** Saves most classes the parsing of their code, which would delay the start. */
  private static boolean mayHaveBlock(byte[] bytes) {
    for (byte each : bytes) {
      if (each == (byte) MONITORENTER) {
        return true;
      }
    }
    return false;
  }

  /** Collects the names and descriptors of the methods that may block. */
  private static final class Search extends ClassVisitor {
    final Set<String> methods = new HashSet<>();

    Search() {
      super(ASM9);
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      String method = name.concat(descriptor);
      if ((access & ACC_SYNCHRONIZED) != 0) {
        methods.add(method);
      }
      if (name.startsWith("<")) {
        return null;
      }
      return new MethodVisitor(ASM9) {
        @Override
        public void visitInsn(int opcode) {
          if (opcode == MONITORENTER) {
            methods.add(method);
          }
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String type, boolean isInterface) {
          if (isInterface && owner.startsWith(REPORTS) && !owner.contains("$")) {
            methods.add(method);
          }
        }
      };
    }
  }

  /** Renames each of some methods, and puts a wrapper in its place. */
  private static final class Wrapping extends ClassVisitor {
    private final ClassReader owner;
    private final Set<String> methods;

    Wrapping(ClassVisitor next, ClassReader owner, Set<String> methods) {
      super(ASM9, next);
      this.owner = owner;
      this.methods = methods;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      if (!methods.contains(name.concat(descriptor))) {
        return super.visitMethod(access, name, descriptor, signature, exceptions);
      }
      MethodVisitor wrapper =
          super.visitMethod(access & ~ACC_SYNCHRONIZED, name, descriptor, signature, exceptions);
      String renamed = name.concat(SUFFIX);
      writeWrapper(wrapper, (access & ACC_STATIC) != 0, renamed, descriptor);
      int hidden = (access & (ACC_STATIC | ACC_SYNCHRONIZED)) | ACC_PRIVATE | ACC_SYNTHETIC;
      return super.visitMethod(hidden, renamed, descriptor, signature, exceptions);
    }

    /** Writes {@code pin(); try { return renamed(...); } finally { unpin(); }}. */
    private void writeWrapper(
        MethodVisitor code, boolean isStatic, String renamed, String descriptor) {
      Label start = new Label();
      Label end = new Label();
      Label handler = new Label();
      code.visitCode();
      code.visitTryCatchBlock(start, end, handler, null);
      code.visitMethodInsn(INVOKESTATIC, CONTINUATION, "pin", "()V", false);
      code.visitLabel(start);
      int locals = 0;
      if (!isStatic) {
        code.visitVarInsn(ALOAD, locals++);
      }
      for (Type argument : Type.getArgumentTypes(descriptor)) {
        code.visitVarInsn(argument.getOpcode(ILOAD), locals);
        locals += argument.getSize();
      }
      int call = isStatic ? INVOKESTATIC : INVOKESPECIAL;
      boolean isInterface = (owner.getAccess() & ACC_INTERFACE) != 0;
      code.visitMethodInsn(call, owner.getClassName(), renamed, descriptor, isInterface);
      code.visitLabel(end);
      code.visitMethodInsn(INVOKESTATIC, CONTINUATION, "unpin", "()V", false);
      code.visitInsn(Type.getReturnType(descriptor).getOpcode(IRETURN));
      code.visitLabel(handler);
      code.visitFrame(F_SAME1, 0, null, 1, new Object[] {"java/lang/Throwable"});
      code.visitMethodInsn(INVOKESTATIC, CONTINUATION, "unpin", "()V", false);
      code.visitInsn(ATHROW);
      code.visitMaxs(Math.max(locals, 2), locals);
      code.visitEnd();
    }
  }
}
