package dev.redflag.deep.agent;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.context.ClassRoles;
import dev.redflag.agent.transform.CodeOrigin;
import dev.redflag.instrument.classfile.ConstantPools;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Records which methods of the project a test enters. A method's mark is a hash of its name, so the
 * JVM needs to know nothing about the scan. A collision only makes a test run earlier.
 */
public final class MethodMarks implements ClassFileTransformer {
  /** The mark of all methods that create a JDBC statement. */
  public static final int DATABASE = 0;

  static final int COUNT = 1 << 20;

  private static final List<String> STATEMENTS = List.of("createStatement", "prepareStatement");

  private final ClassRoles roles;
  private final Consumer<Path> onMainCode;

  MethodMarks(ClassRoles roles, Consumer<Path> onMainCode) {
    this.roles = roles;
    this.onMainCode = onMainCode;
  }

  /** Returns the mark of a method, given as {@code com.acme.Cart.add}. */
  public static int of(String method) {
    return 1 + Math.floorMod(method.hashCode(), COUNT - 1);
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (loader == null
        || name == null
        || loader instanceof AgentLoader
        || CodeOrigin.isJdk(name, module, loader)) {
      return null;
    }
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return weave(name.replace('/', '.'), domain, bytes);
    } catch (RuntimeException e) {
      return null; // The class is damaged, or a method has no room. Its tests merely run later.
    } finally {
      t.inRuntime = outer;
    }
  }

  private byte @Nullable [] weave(
      String className, @Nullable ProtectionDomain domain, byte[] bytes) {
    Path root = roles.locationOf(domain).path();
    boolean isMain = root != null && roles.of(className, domain) == ClassRoles.ClassRole.MAIN;
    if (root != null && isMain) {
      onMainCode.accept(root);
    } else if (!ConstantPools.hasText(bytes, STATEMENTS.get(0))) {
      return null;
    }
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
            if (STATEMENTS.contains(name) && descriptor.contains(")Ljava/sql/")) {
              return new Marking(next, DATABASE);
            }
            return isMain ? new Marking(next, of(className + '.' + name)) : next;
          }
        },
        0);
    return writer.toByteArray();
  }

  private static final class Marking extends MethodVisitor {
    private final int mark;

    Marking(MethodVisitor next, int mark) {
      super(Opcodes.ASM9, next);
      this.mark = mark;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      super.visitLdcInsn(mark);
      super.visitMethodInsn(Opcodes.INVOKESTATIC, OutputPatch.HOOK, "onEntry", "(I)V", false);
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      super.visitMaxs(Math.max(1, stack), locals);
    }
  }
}
