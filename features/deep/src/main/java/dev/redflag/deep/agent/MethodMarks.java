package dev.redflag.deep.agent;

import dev.redflag.agent.context.ClassRoles;
import dev.redflag.instrument.classfile.ConstantPools;
import dev.redflag.instrument.tests.TestFrameworkWeaver;
import dev.redflag.repeat.record.TestLog;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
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

  private static final String HOOK = "java/redflag/JvmHook";
  private static final List<String> STATEMENTS = List.of("createStatement", "prepareStatement");

  /** The methods of JDBC that take the text of a statement. */
  private static final Set<String> WITH_SQL =
      Set.of("prepareStatement", "execute", "executeUpdate", "executeLargeUpdate", "addBatch");

  private static final Pattern THREAD_SAFE_COLLECTION =
      Pattern.compile(
          "java/util/(concurrent/(Concurrent|CopyOnWrite|\\w*(Queue|Deque))|Vector\\b|Hashtable\\b|Collections\\.synchronized).*");

  private final ClassRoles roles;
  private final TestLog log;
  private final Overlaps overlaps;
  private final Runnable onFramework;

  /** Creates the transformer, given what runs whenever a class of a test framework is loaded. */
  MethodMarks(ClassRoles roles, TestLog log, Overlaps overlaps, Runnable onFramework) {
    this.roles = roles;
    this.log = log;
    this.overlaps = overlaps;
    this.onFramework = onFramework;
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
    if (name == null || !CodeRoots.mayBeOfProject(name, module, loader)) {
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
    if (TestFrameworkWeaver.concerns(className)) {
      onFramework.run();
    }
    Path root = roles.locationOf(className, domain).path();
    ClassRoles.ClassRole role = root == null ? null : roles.of(className, domain);
    boolean isMain = role == ClassRoles.ClassRole.MAIN;
    boolean isTest = role == ClassRoles.ClassRole.TEST;
    boolean isJdbc =
        ConstantPools.hasText(bytes, STATEMENTS.get(0))
            || ConstantPools.hasText(bytes, "executeUpdate");
    if (isMain) {
      overlaps.addMainClass(className);
    } else if (!isTest && !isJdbc) {
      return null;
    }
    ClassReader reader = new ClassReader(bytes);
    ClassWriter writer = new ClassWriter(reader, 0);
    MarkedClass marked = new MarkedClass(writer, className, isMain, isTest, isJdbc);
    reader.accept(marked, 0);
    if (isMain && marked.holdsCollection && !className.matches(".*\\$[\\d$].*")) {
      log.addOnce(TestLog.Kind.HOLDER, className, marked.marks.toString());
    }
    String parent = reader.getSuperName();
    if (isMain && parent != null && !parent.startsWith("java/")) {
      log.addOnce(TestLog.Kind.SUBCLASS, className, parent.replace('/', '.'));
    }
    return writer.toByteArray();
  }

  private static final class MarkedClass extends ClassVisitor {
    private final String className;
    private final boolean isMain;
    private final boolean isTest;
    private final boolean isJdbc;

    /** The marks of the methods that use an instance. */
    final StringJoiner marks = new StringJoiner(" ");

    boolean holdsCollection;

    MarkedClass(
        ClassVisitor next, String className, boolean isMain, boolean isTest, boolean isJdbc) {
      super(Opcodes.ASM9, next);
      this.className = className;
      this.isMain = isMain;
      this.isTest = isTest;
      this.isJdbc = isJdbc;
    }

    @Override
    public FieldVisitor visitField(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        @Nullable Object value) {
      holdsCollection |=
          (access & Opcodes.ACC_STATIC) == 0
              && THREAD_SAFE_COLLECTION.matcher(descriptor.substring(1)).matches();
      return super.visitField(access, name, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      MethodVisitor next = super.visitMethod(access, name, descriptor, signature, exceptions);
      boolean isOfInstance = (access & Opcodes.ACC_STATIC) == 0;
      boolean isStatement = STATEMENTS.contains(name) && descriptor.contains(")Ljava/sql/");
      boolean hasSql =
          isJdbc
              && !isMain
              && isOfInstance
              && WITH_SQL.contains(name)
              && descriptor.startsWith("(Ljava/lang/String;");
      int mark = isStatement ? DATABASE : of(className + '.' + name);
      if (isOfInstance && !name.startsWith("<")) {
        marks.add(Integer.toString(mark));
      }
      return new MethodVisitor(Opcodes.ASM9, next) {
        @Override
        public void visitCode() {
          super.visitCode();
          if (isMain || isTest) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "onProjectCode", "()V", false);
          }
          if (isMain || isStatement) {
            super.visitLdcInsn(mark);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, "onEntry", "(I)V", false);
          }
          if (hasSql) {
            super.visitVarInsn(Opcodes.ALOAD, 1);
            super.visitMethodInsn(
                Opcodes.INVOKESTATIC, HOOK, "onStatement", "(Ljava/lang/String;)V", false);
          }
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String called, String type, boolean isInterface) {
          holdsCollection |=
              name.equals("<init>")
                  && THREAD_SAFE_COLLECTION.matcher(owner + '.' + called).matches();
          super.visitMethodInsn(opcode, owner, called, type, isInterface);
        }

        @Override
        public void visitMaxs(int stack, int locals) {
          super.visitMaxs(Math.max(1, stack), locals);
        }
      };
    }
  }
}
