package dev.redflag.instrument.tests;

import dev.redflag.instrument.classfile.WovenClassWriter;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Adds calls of {@code java.redflag.TestHook} at the start of the methods through which test
 * frameworks report their tests. Nothing has to be on the tests' class path for this.
 */
public final class TestFrameworkWeaver {
  static final String PLATFORM = "org/junit/platform/launcher/core/ExecutionListenerAdapter";
  static final String JUNIT4 = "org/junit/runner/notification/RunNotifier";
  private static final String TESTNG = "org/testng/Reporter";

  private static final String DESCRIPTOR = "Lorg/junit/platform/engine/TestDescriptor;";
  private static final String RESULT = "org/junit/platform/engine/TestExecutionResult";
  private static final String DESCRIPTION = "Lorg/junit/runner/Description;";
  private static final String HOOK = "java/redflag/TestHook";
  private static final String NODE = "org/junit/platform/engine/support/hierarchical/Node";
  private static final String OBJECT = "Ljava/lang/Object;";

  private TestFrameworkWeaver() {}

  /** Returns true if the class with this internal name needs hooks. */
  public static boolean concerns(String className) {
    return switch (className) {
      case PLATFORM,
          JUNIT4,
          TESTNG,
          "org/junit/platform/engine/support/hierarchical/NodeTestTask",
          "org/junit/runners/BlockJUnit4ClassRunner",
          "org/junit/runners/ParentRunner",
          "org/junit/internal/runners/JUnit38ClassRunner",
          "org/testng/internal/invokers/BaseInvoker",
          "org/testng/internal/BaseInvoker",
          "org/testng/internal/Invoker" ->
          true;
      default -> Interceptions.concerns(className);
    };
  }

  /** Returns the class with its hooks. */
  public static byte[] weave(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    WovenClassWriter writer = new WovenClassWriter(reader);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, new Interceptions(writer, reader.getClassName())) {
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
      case "dynamicTestRegistered(" + DESCRIPTOR + ")V" ->
          atStart(out, code -> call(code, "platformRegistered", "V", 1));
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
      case "fireTestFailure(Lorg/junit/runner/notification/Failure;)V" ->
          atStart(out, code -> call(code, "junit4Failed", "V", 1));
      case "isIgnored(Lorg/junit/runners/model/FrameworkMethod;)Z" -> withIgnoreHook(out);
      case "runChildren(L" + JUNIT4 + ";)V", "run(L" + JUNIT4 + ";)V" -> withChildrenHook(out);
      case "runInvokedMethodListeners(Lorg/testng/internal/invokers/InvokedMethodListenerMethod;Lorg/testng/IInvokedMethod;Lorg/testng/ITestResult;)V" ->
          atStart(out, code -> call(code, "testNgInvocation", "V", 1, 3));
      default -> withSkipHook(out);
    };
  }

  private static MethodVisitor withIgnoreHook(MethodVisitor out) {
    return new MethodVisitor(Opcodes.ASM9, out) {
      @Override
      public void visitInsn(int opcode) {
        if (opcode == Opcodes.IRETURN) {
          out.visitVarInsn(Opcodes.ALOAD, 0);
          out.visitVarInsn(Opcodes.ALOAD, 1); // ignored, runner, method
          out.visitMethodInsn(
              Opcodes.INVOKESTATIC, HOOK, "junit4Ignores", "(Z" + OBJECT + OBJECT + ")Z", false);
        }
        super.visitInsn(opcode);
      }
    };
  }

  /** Covers the runners that never ask {@code isIgnored}. Local variable 1 is the notifier. */
  private static MethodVisitor withChildrenHook(MethodVisitor out) {
    return new MethodVisitor(Opcodes.ASM9, out) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (name.equals("getFilteredChildren")) {
          out.visitVarInsn(Opcodes.ALOAD, 0);
          out.visitVarInsn(Opcodes.ALOAD, 1); // children, runner, notifier
          out.visitMethodInsn(
              Opcodes.INVOKESTATIC,
              HOOK,
              "junit4Children",
              "(" + OBJECT.repeat(3) + ")" + OBJECT,
              false);
          out.visitTypeInsn(Opcodes.CHECKCAST, Type.getReturnType(descriptor).getInternalName());
        } else if (name.equals("getTest")) {
          out.visitInsn(Opcodes.DUP);
          out.visitVarInsn(Opcodes.ALOAD, 1); // test, test, notifier
          out.visitMethodInsn(
              Opcodes.INVOKESTATIC, HOOK, "junit3Starting", "(" + OBJECT.repeat(2) + ")V", false);
        }
      }
    };
  }

  private static MethodVisitor withSkipHook(MethodVisitor out) {
    return new MethodVisitor(Opcodes.ASM9, out) {
      @Override
      public void visitMethodInsn(
          int opcode, String owner, String name, String descriptor, boolean isInterface) {
        boolean asks = owner.equals(NODE) && name.equals("shouldBeSkipped");
        if (asks) {
          out.visitInsn(Opcodes.DUP2);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (asks) { // node, context, result
          out.visitMethodInsn(
              Opcodes.INVOKESTATIC,
              HOOK,
              "platformSkip",
              "(" + OBJECT.repeat(3) + ")" + OBJECT,
              false);
          out.visitTypeInsn(Opcodes.CHECKCAST, NODE + "$SkipResult");
        }
      }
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
    code.visitMethodInsn(Opcodes.INVOKESTATIC, HOOK, hook, descriptor, false);
  }
}
