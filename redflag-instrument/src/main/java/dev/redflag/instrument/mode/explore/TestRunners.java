package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;
import static dev.redflag.instrument.mode.explore.ExploreHooks.RUN_OWNER;

import dev.redflag.instrument.pipeline.MethodCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Lets the explorer take over where a test framework runs one test. */
final class TestRunners {
  private static final String JUPITER = "org/junit/jupiter/engine/";
  private static final String METHOD = JUPITER + "descriptor/TestMethodTestDescriptor";
  private static final String DYNAMIC = JUPITER + "descriptor/DynamicTestTestDescriptor";
  private static final String CONTEXT = "(L" + JUPITER + "execution/JupiterEngineExecutionContext;";

  /** The methods in which a framework runs the set-up of classes, and then their tests. */
  private static final Set<String> BEGINNINGS =
      Set.of(
          "org/junit/platform/engine/support/hierarchical/HierarchicalTestEngine.execute",
          "org/junit/runners/ParentRunner.run",
          "org/junit/internal/runners/JUnit38ClassRunner.run",
          "org/testng/TestRunner.run");

  /** The methods that run one test of TestNG 7 and 6, with its configuration methods. */
  private static final Set<String> TESTNG_INVOKERS =
      Set.of(
          "org/testng/internal/invokers/TestInvoker.invokeMethod",
          "org/testng/internal/TestInvoker.invokeMethod",
          "org/testng/internal/Invoker.invokeMethod");

  private TestRunners() {}

  static void weave(MethodCode code) {
    String owner = code.owner.name;
    String method = owner + '.' + code.method.name;
    if ((owner.equals(METHOD) || owner.equals(DYNAMIC)) && code.method.desc.startsWith(CONTEXT)) {
      if (method.equals(METHOD + ".prepare")) {
        code.atEntry(load(0), load(1), hook("jupiterPrepare", 2, "V"));
      } else if (code.method.name.equals("execute")) {
        weaveJupiter(code);
      }
    } else if (BEGINNINGS.contains(method)) {
      code.atEntry(hook("testsBegin", 0, "V"));
    } else if (TESTNG_INVOKERS.contains(method)) {
      weaveTestNg(code);
    }
    TestSurroundings.weave(code);
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call) {
        weaveCall(code, method, call);
      }
    }
  }

  /** Inserts {@code if (jupiter(this, context, executor)) return context;}. */
  private static void weaveJupiter(MethodCode code) {
    LabelNode original = new LabelNode();
    code.atEntry(
        load(0),
        load(1),
        load(2),
        hook("jupiter", 3, "Z"),
        new JumpInsnNode(Opcodes.IFEQ, original),
        load(1),
        new InsnNode(Opcodes.ARETURN),
        original,
        entryFrame(code),
        new InsnNode(Opcodes.NOP));
  }

  /** Inserts {@code result = testNg(this, arguments); if (result != null) return result;}. */
  private static void weaveTestNg(MethodCode code) {
    Type[] parameters = Type.getArgumentTypes(code.method.desc);
    InsnList entry =
        MethodCode.list(
            load(0),
            new LdcInsnNode(parameters.length),
            new TypeInsnNode(Opcodes.ANEWARRAY, "java/lang/Object"));
    for (int i = 0; i < parameters.length; i++) {
      entry.add(MethodCode.list(new InsnNode(Opcodes.DUP), new LdcInsnNode(i)));
      entry.add(new VarInsnNode(parameters[i].getOpcode(Opcodes.ILOAD), i + 1));
      if (parameters[i].getSort() == Type.INT) {
        entry.add(
            new MethodInsnNode(
                Opcodes.INVOKESTATIC, "java/lang/Integer", "valueOf", "(I)Ljava/lang/Integer;"));
      }
      entry.add(new InsnNode(Opcodes.AASTORE));
    }
    LabelNode original = new LabelNode();
    String descriptor = "(" + OBJECT + "[" + OBJECT + ")" + OBJECT;
    entry.add(
        MethodCode.list(
            new MethodInsnNode(Opcodes.INVOKESTATIC, RUN_OWNER, "testNg", descriptor, false),
            new InsnNode(Opcodes.DUP),
            new JumpInsnNode(Opcodes.IFNULL, original),
            new TypeInsnNode(
                Opcodes.CHECKCAST, Type.getReturnType(code.method.desc).getInternalName()),
            new InsnNode(Opcodes.ARETURN),
            original,
            entryFrame(code, "java/lang/Object"),
            new InsnNode(Opcodes.POP)));
    code.atEntry(entry.toArray());
  }

  /** Returns the frame at the start of a method whose parameters are objects and integers. */
  static FrameNode entryFrame(MethodCode code, Object... stack) {
    List<Object> locals = new ArrayList<>(List.of(code.owner.name));
    for (Type parameter : Type.getArgumentTypes(code.method.desc)) {
      locals.add(parameter.getSort() == Type.INT ? Opcodes.INTEGER : parameter.getInternalName());
    }
    return new FrameNode(Opcodes.F_NEW, locals.size(), locals.toArray(), stack.length, stack);
  }

  private static void weaveCall(MethodCode code, String method, MethodInsnNode call) {
    if (call.name.equals("evaluate") && method.equals("org/junit/runners/ParentRunner.runLeaf")) {
      code.replace(call, load(0), load(2), load(3), hook("junit4", 4, "V"));
    } else if (call.name.equals("runBare") && method.startsWith("junit/framework/TestResult")) {
      ExploreHooks.redirect(code, call, RUN_OWNER, "junit3", "(" + OBJECT + ")V");
    }
  }

  static AbstractInsnNode load(int local) {
    return new VarInsnNode(Opcodes.ALOAD, local);
  }

  static AbstractInsnNode hook(String name, int objects, String result) {
    String descriptor = "(" + OBJECT.repeat(objects) + ")" + result;
    return new MethodInsnNode(Opcodes.INVOKESTATIC, RUN_OWNER, name, descriptor, false);
  }
}
