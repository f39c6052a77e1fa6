package dev.redflag.instrument.tests;

import static dev.redflag.instrument.tests.InterceptionPoint.BODY_ENDS;
import static dev.redflag.instrument.tests.InterceptionPoint.BODY_STARTS;
import static dev.redflag.instrument.tests.InterceptionPoint.JUNIT3_RUN;
import static dev.redflag.instrument.tests.InterceptionPoint.JUNIT4_FAILURE;
import static dev.redflag.instrument.tests.InterceptionPoint.JUNIT4_FINISHED;
import static dev.redflag.instrument.tests.InterceptionPoint.JUNIT4_INVOKE;
import static dev.redflag.instrument.tests.InterceptionPoint.JUNIT4_PREPARE;
import static dev.redflag.instrument.tests.InterceptionPoint.JUNIT4_PREPARED;
import static dev.redflag.instrument.tests.InterceptionPoint.JUPITER_EXECUTE;
import static dev.redflag.instrument.tests.InterceptionPoint.JUPITER_PREPARE;
import static dev.redflag.instrument.tests.InterceptionPoint.PLATFORM_FINISHED;
import static dev.redflag.instrument.tests.InterceptionPoint.PLATFORM_STARTED;
import static dev.redflag.instrument.tests.InterceptionPoint.TESTNG_INVOKE;
import static dev.redflag.instrument.tests.InterceptionPoint.TESTNG_LISTENERS;
import static dev.redflag.instrument.tests.InterceptionPoint.TESTNG_STATUS;
import static dev.redflag.instrument.tests.InterceptionPoint.TESTNG_TEST;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;

/** Adds the {@link InterceptionPoint}s to a class of a test framework. */
final class Interceptions extends ClassVisitor {
  private static final String HOOK = "java/redflag/TwinHook";
  private static final String OBJECT = "java/lang/Object";
  private static final String JUPITER = "org/junit/jupiter/engine/descriptor/";

  /** By class, the points at the entry of methods. A key is the start of a name and descriptor. */
  private static Map<String, InterceptionPoint> pointsOf(String className) {
    return switch (className) {
      case TestFrameworkWeaver.PLATFORM ->
          Map.of("executionStarted(", PLATFORM_STARTED, "executionFinished(", PLATFORM_FINISHED);
      case JUPITER + "TestMethodTestDescriptor" ->
          Map.of(
              "prepare(",
              JUPITER_PREPARE,
              "execute(",
              JUPITER_EXECUTE,
              "invokeTestMethod(",
              InterceptionPoint.JUPITER_INVOKE,
              "invokeAfter",
              BODY_ENDS);
      case JUPITER + "DynamicTestTestDescriptor" -> Map.of("execute(", JUPITER_EXECUTE);
      case "org/junit/runners/BlockJUnit4ClassRunner",
          "org/springframework/test/context/junit4/SpringJUnit4ClassRunner" ->
          Map.of("methodBlock(", JUNIT4_PREPARE);
      case "org/junit/internal/runners/statements/InvokeMethod" ->
          Map.of("evaluate(", JUNIT4_INVOKE);
      case "org/junit/internal/runners/statements/RunBefores",
          "org/springframework/test/context/junit4/statements/RunBeforeTestMethodCallbacks" ->
          Map.of("evaluate(", InterceptionPoint.JUNIT4_SET_UP);
      case "org/springframework/test/context/support/DefaultTestContext" ->
          Map.of("markApplicationContextDirty(", InterceptionPoint.CONTEXT_DIRTIED);
      case TestFrameworkWeaver.JUNIT4 ->
          Map.of("fireTestFailure(", JUNIT4_FAILURE, "fireTestFinished(", JUNIT4_FINISHED);
      case "junit/framework/TestCase" -> Map.of("runBare(", JUNIT3_RUN);
      case "org/testng/internal/Invoker",
          "org/testng/internal/BaseInvoker",
          "org/testng/internal/TestInvoker",
          "org/testng/internal/invokers/BaseInvoker",
          "org/testng/internal/invokers/TestInvoker" ->
          Map.of("invokeMethod(", TESTNG_TEST, "runInvokedMethodListeners(", TESTNG_LISTENERS);
      case "org/testng/internal/MethodInvocationHelper",
          "org/testng/internal/invokers/MethodInvocationHelper" ->
          Map.of("invokeMethod(Ljava/lang/reflect/Method;Ljava/lang/Object;[", TESTNG_INVOKE);
      case "org/testng/TestNG" -> Map.of("getStatus()I", TESTNG_STATUS);
      default -> Map.of();
    };
  }

  private final Map<String, InterceptionPoint> points;

  Interceptions(ClassVisitor next, String className) {
    super(Opcodes.ASM9, next);
    points = pointsOf(className);
  }

  static boolean concerns(String className) {
    return !pointsOf(className).isEmpty();
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    MethodVisitor out = super.visitMethod(access, name, descriptor, signature, exceptions);
    for (Map.Entry<String, InterceptionPoint> point : points.entrySet()) {
      if ((access & Opcodes.ACC_BRIDGE) == 0 && (name + descriptor).startsWith(point.getKey())) {
        return new Code(out, new GeneratorAdapter(out, access, name, descriptor), point.getValue());
      }
    }
    return out;
  }

  private static final class Code extends MethodVisitor {
    private final GeneratorAdapter code;
    private final InterceptionPoint point;

    Code(MethodVisitor out, GeneratorAdapter code, InterceptionPoint point) {
      super(Opcodes.ASM9, out);
      this.code = code;
      this.point = point;
    }

    /**
     * Inserts {@code result = intercept(point, this, arguments); if (result != PROCEED) return
     * result;}.
     */
    @Override
    public void visitCode() {
      super.visitCode();
      pushPoint(point);
      code.loadArgArray();
      returnIfIntercepted();
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.ARETURN && point == JUNIT4_PREPARE) {
        code.push(2);
        code.newArray(Type.getObjectType(OBJECT)); // statement, array
        code.dup();
        code.push(0);
        code.loadArg(0);
        super.visitInsn(Opcodes.AASTORE);
        code.dup2();
        code.swap();
        code.push(1);
        code.swap(); // statement, array, array, 1, statement
        super.visitInsn(Opcodes.AASTORE);
        pushPoint(JUNIT4_PREPARED);
        code.dup2X1();
        code.pop2(); // statement, point, this, array
        intercept();
        super.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            HOOK,
            "either",
            "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;",
            false);
        code.checkCast(code.getReturnType());
      }
      super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (point == JUNIT3_RUN) {
        switch (name) {
          case "runTest" -> report(BODY_STARTS);
          case "tearDown" -> report(BODY_ENDS);
          default -> {}
        }
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    private void report(InterceptionPoint event) {
      pushPoint(event);
      code.loadArgArray();
      intercept();
      code.pop();
    }

    private void pushPoint(InterceptionPoint reached) {
      code.push(reached.name());
      if ((code.getAccess() & Opcodes.ACC_STATIC) == 0) {
        code.loadThis();
      } else {
        code.push("");
      }
    }

    private void intercept() {
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          HOOK,
          "intercept",
          "(Ljava/lang/String;Ljava/lang/Object;[Ljava/lang/Object;)Ljava/lang/Object;",
          false);
    }

    private void returnIfIntercepted() {
      Label original = new Label();
      intercept();
      code.dup();
      super.visitFieldInsn(Opcodes.GETSTATIC, HOOK, "PROCEED", "Ljava/lang/Object;");
      super.visitJumpInsn(Opcodes.IF_ACMPEQ, original);
      code.unbox(code.getReturnType());
      code.returnValue();
      super.visitLabel(original);
      super.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {OBJECT});
      code.pop();
    }
  }
}
