package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;
import static dev.redflag.instrument.mode.explore.ExploreHooks.RUN_OWNER;

import dev.redflag.instrument.schedule.MethodCode;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Lets the explorer take over where a test framework runs one test. */
final class TestRunners {
  private static final String JUPITER = "org/junit/jupiter/engine/";
  private static final String DESCRIPTOR = JUPITER + "descriptor/TestMethodTestDescriptor";
  private static final String CONTEXT = "(L" + JUPITER + "execution/JupiterEngineExecutionContext;";

  private TestRunners() {}

  static void weave(MethodCode code) {
    String method = code.owner.name + '.' + code.method.name;
    if (code.owner.name.equals(DESCRIPTOR) && code.method.desc.startsWith(CONTEXT)) {
      if (code.method.name.equals("prepare")) {
        ExploreHooks.atEntry(code, load(0), load(1), hook("jupiterPrepare", 2, "V"));
      } else if (code.method.name.equals("execute")) {
        weaveJupiter(code);
      }
    }
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call) {
        weaveCall(code, method, call);
      }
    }
  }

  /** Inserts {@code if (jupiter(this, context, executor)) return context;}. */
  private static void weaveJupiter(MethodCode code) {
    Type[] parameters = Type.getArgumentTypes(code.method.desc);
    Object[] locals = {
      DESCRIPTOR, parameters[0].getInternalName(), parameters[1].getInternalName()
    };
    LabelNode original = new LabelNode();
    ExploreHooks.atEntry(
        code,
        load(0),
        load(1),
        load(2),
        hook("jupiter", 3, "Z"),
        new JumpInsnNode(Opcodes.IFEQ, original),
        load(1),
        new InsnNode(Opcodes.ARETURN),
        original,
        new FrameNode(Opcodes.F_NEW, locals.length, locals, 0, new Object[0]),
        new InsnNode(Opcodes.NOP));
  }

  private static void weaveCall(MethodCode code, String method, MethodInsnNode call) {
    if (call.name.equals("evaluate") && method.equals("org/junit/runners/ParentRunner.runLeaf")) {
      code.before(call, load(2));
      ExploreHooks.redirect(code, call, RUN_OWNER, "junit4", "(" + OBJECT + OBJECT + ")V");
    } else if (call.name.equals("runBare") && method.startsWith("junit/framework/TestResult")) {
      ExploreHooks.redirect(code, call, RUN_OWNER, "junit3", "(" + OBJECT + ")V");
    } else if (call.owner.equals("java/lang/reflect/Method")
        && call.name.equals("invoke")
        && method.startsWith("org/testng/")
        && method.endsWith("/MethodInvocationHelper.invokeMethod")) {
      String descriptor = "(L" + call.owner + ';' + call.desc.substring(1);
      ExploreHooks.redirect(code, call, RUN_OWNER, "testNg", descriptor);
    }
  }

  private static AbstractInsnNode load(int local) {
    return new VarInsnNode(Opcodes.ALOAD, local);
  }

  private static AbstractInsnNode hook(String name, int objects, String result) {
    String descriptor = "(" + OBJECT.repeat(objects) + ")" + result;
    return new MethodInsnNode(Opcodes.INVOKESTATIC, RUN_OWNER, name, descriptor, false);
  }
}
