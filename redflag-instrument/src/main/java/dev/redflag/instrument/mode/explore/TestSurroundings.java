package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;
import static dev.redflag.instrument.mode.explore.ExploreHooks.RUN_OWNER;
import static dev.redflag.instrument.mode.explore.TestRunners.hook;

import dev.redflag.instrument.pipeline.MethodCode;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Lets a worker JVM keep a test framework from tearing down a class and from calling the project's
 * listeners. Both would change files and services that belong to the test JVM. There, the same hook
 * keeps TestNG from reporting each schedule as a test.
 */
final class TestSurroundings {
  private static final String JUPITER = "org/junit/jupiter/engine/descriptor/";
  private static final String STATEMENT = "org/junit/runners/model/Statement";
  private static final Set<String> JUPITER_TEAR_DOWNS =
      Set.of(
          JUPITER + "ClassBasedTestDescriptor.after",
          JUPITER + "ClassTestDescriptor.after",
          JUPITER + "ClassTemplateInvocationTestDescriptor.after",
          JUPITER + "JupiterEngineDescriptor.cleanUp");

  /** TestNG calls these after every test, and they decide whether a tear-down is due. */
  private static final Set<String> TESTNG_TEAR_DOWNS =
      Set.of("invokeAfterClassMethods", "invokeAfterGroupsConfigurations");

  private static final Set<String> LISTENERS =
      Set.of(
          "org/junit/jupiter/api/extension/TestWatcher",
          "org/testng/IClassListener",
          "org/testng/IConfigurationListener",
          "org/testng/IConfigurationListener2",
          "org/testng/IExecutionListener",
          "org/testng/ISuiteListener",
          "org/testng/ITestListener",
          "org/testng/internal/ITestResultNotifier");

  private TestSurroundings() {}

  static void weave(MethodCode code) {
    String method = code.owner.name + '.' + code.method.name;
    if (JUPITER_TEAR_DOWNS.contains(method)
        && code.method.desc.startsWith("(Lorg/junit/jupiter/")) {
      code.atEntry(TestRunners.load(1), hook("classEnd", 1, "V"));
    } else if (method.equals("org/testng/TestRunner.afterRun")) {
      code.atEntry(new InsnNode(Opcodes.ACONST_NULL), hook("classEnd", 1, "V"));
    } else if (method.startsWith("org/testng/internal/")
        && TESTNG_TEAR_DOWNS.contains(code.method.name)
        && code.method.desc.endsWith(")V")
        && (code.method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_ABSTRACT)) == 0) {
      LabelNode original = new LabelNode();
      code.atEntry(
          hook("skipsTearDown", 0, "Z"),
          new JumpInsnNode(Opcodes.IFEQ, original),
          new InsnNode(Opcodes.RETURN),
          original,
          TestRunners.entryFrame(code),
          new InsnNode(Opcodes.NOP));
    }
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call) {
        weaveCall(code, method, call);
      }
    }
  }

  private static void weaveCall(MethodCode code, String method, MethodInsnNode call) {
    if (call.name.equals("evaluate")
        && method.equals("org/junit/internal/runners/statements/RunAfters.evaluate")) {
      ExploreHooks.redirect(code, call, RUN_OWNER, "junit4BeforeTearDown", "(" + OBJECT + ")V");
    } else if (call.name.equals("withAfterClasses")
        && method.equals("org/junit/runners/ParentRunner.classBlock")) {
      replaceOperand(code, call, 0, STATEMENT, hook("junit4Guard", 1, OBJECT));
    } else if (call.name.equals("apply") && method.equals("org/junit/rules/RunRules.applyAll")) {
      replaceOperand(code, call, 1, STATEMENT, hook("junit4Guard", 1, OBJECT));
    } else if (call.name.equals("tearDown") && method.startsWith("junit/extensions/TestSetup$")) {
      code.before(call, new InsnNode(Opcodes.ACONST_NULL), hook("classEnd", 1, "V"));
    } else if (call.getOpcode() == Opcodes.INVOKEINTERFACE
        && LISTENERS.contains(call.owner)
        && call.desc.matches("\\((L[^;]+;){0,2}\\)V")) {
      replaceOperand(
          code,
          call,
          Type.getArgumentTypes(call.desc).length,
          call.owner,
          new LdcInsnNode(Type.getObjectType(call.owner)),
          hook("listener", 2, OBJECT));
    }
  }

  /** Passes an operand of a call, which lies below at most two references, through a hook. */
  private static void replaceOperand(
      MethodCode code, MethodInsnNode call, int above, String type, AbstractInsnNode... hook) {
    if (above == 1) {
      code.before(call, new InsnNode(Opcodes.SWAP)); // a, operand
    } else if (above == 2) {
      code.before(call, new InsnNode(Opcodes.DUP2_X1), new InsnNode(Opcodes.POP2)); // a, b, operand
    }
    code.before(call, hook);
    code.before(call, new TypeInsnNode(Opcodes.CHECKCAST, type));
    if (above == 1) {
      code.before(call, new InsnNode(Opcodes.SWAP)); // operand, a
    } else if (above == 2) {
      code.before(call, new InsnNode(Opcodes.DUP_X2), new InsnNode(Opcodes.POP)); // operand, a, b
    }
  }
}
