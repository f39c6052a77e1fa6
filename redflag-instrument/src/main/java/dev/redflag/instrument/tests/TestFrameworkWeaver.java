package dev.redflag.instrument.tests;

import dev.redflag.instrument.classfile.WovenClassWriter;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Adds calls of {@code java.redflag.TestHook} at the start of the methods through which test
 * frameworks report their tests. Nothing has to be on the tests' class path for this.
 */
public final class TestFrameworkWeaver {
  private static final String PLATFORM =
      "org/junit/platform/launcher/core/ExecutionListenerAdapter";
  private static final String JUNIT4 = "org/junit/runner/notification/RunNotifier";
  private static final String TESTNG = "org/testng/Reporter";

  private static final String DESCRIPTOR = "Lorg/junit/platform/engine/TestDescriptor;";
  private static final String RESULT = "org/junit/platform/engine/TestExecutionResult";
  private static final String DESCRIPTION = "Lorg/junit/runner/Description;";
  private static final String OBJECT = "Ljava/lang/Object;";

  private TestFrameworkWeaver() {}

  /** Returns true if the class with this internal name needs hooks. */
  public static boolean concerns(String className) {
    return className.equals(PLATFORM) || className.equals(JUNIT4) || className.equals(TESTNG);
  }

  /** Returns the class with its hooks. */
  public static byte[] weave(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    WovenClassWriter writer = new WovenClassWriter(reader);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor out = super.visitMethod(access, name, descriptor, signature, exceptions);
            return withHook(name + descriptor, out);
          }
        },
        0);
    return writer.toByteArray();
  }

  private static MethodVisitor withHook(String method, MethodVisitor out) {
    return switch (method) {
      case "executionStarted(" + DESCRIPTOR + ")V" ->
          atStart(out, code -> call(code, "platformStarted", "V", 1));
      case "executionFinished(" + DESCRIPTOR + "L" + RESULT + ";)V" ->
          atStart(
              out,
              code -> {
                call(code, "platformFinished", OBJECT, 1, 2); // the result to report
                code.visitTypeInsn(Opcodes.CHECKCAST, RESULT);
                code.visitVarInsn(Opcodes.ASTORE, 2);
              });
      case "fireTestStarted(" + DESCRIPTION + ")V" ->
          atStart(out, code -> call(code, "junit4Started", "V", 1));
      case "fireTestFinished(" + DESCRIPTION + ")V" ->
          atStart(out, code -> call(code, "junit4Finished", "V", 0, 1));
      case "setCurrentTestResult(Lorg/testng/ITestResult;)V" ->
          atStart(out, code -> call(code, "testNgSwitched", "V", 0));
      default -> out;
    };
  }

  private static MethodVisitor atStart(MethodVisitor out, Consumer<MethodVisitor> hook) {
    return new MethodVisitor(Opcodes.ASM9, out) {
      @Override
      public void visitCode() {
        super.visitCode();
        hook.accept(out);
      }
    };
  }

  private static void call(MethodVisitor code, String hook, String returnType, int... locals) {
    for (int local : locals) {
      code.visitVarInsn(Opcodes.ALOAD, local);
    }
    String descriptor = "(" + OBJECT.repeat(locals.length) + ")" + returnType;
    code.visitMethodInsn(Opcodes.INVOKESTATIC, "java/redflag/TestHook", hook, descriptor, false);
  }
}
