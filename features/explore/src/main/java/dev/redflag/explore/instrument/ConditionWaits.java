package dev.redflag.explore.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Lets the waits of a {@code Condition} return spuriously, which the JDK's implementation never
 * does. The scheduler interrupts the wait, and a generated method turns the exception into the
 * result of a signal.
 */
final class ConditionWaits {
  private static final String CONDITION = "java/util/concurrent/locks/Condition";
  private static final String INTERRUPTED = "java/lang/InterruptedException";
  private static final String AWAITED = "(L" + INTERRUPTED + ";)V";
  private static final Set<String> WAITS = Set.of("await", "awaitNanos", "awaitUntil");

  /** The local variable that holds the deadline of {@code awaitNanos}, after its arguments. */
  private static final int DEADLINE = 3;

  private ConditionWaits() {}

  /** Redirects the calls of a class to generated methods. */
  static void weave(ReceivedClass received, List<MethodCode> methods) {
    ClassNode owner = received.tree();
    Map<String, MethodNode> generated = new LinkedHashMap<>();
    for (MethodCode code : methods) {
      for (AbstractInsnNode insn : code.original) {
        if (insn instanceof MethodInsnNode call
            && call.owner.equals(CONDITION)
            && WAITS.contains(call.name)) {
          MethodNode wrapper = generated.computeIfAbsent(call.desc, key -> generate(owner, call));
          boolean inInterface = (owner.access & Opcodes.ACC_INTERFACE) != 0;
          code.replace(
              call,
              new MethodInsnNode(
                  Opcodes.INVOKESTATIC, owner.name, wrapper.name, wrapper.desc, inInterface));
        }
      }
    }
    generated.values().forEach(received::addHelper);
  }

  private static MethodNode generate(ClassNode owner, MethodInsnNode call) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    String descriptor = "(L" + CONDITION + ';' + call.desc.substring(1);
    MethodNode method = new MethodNode(access, "redflag$" + call.name, descriptor, null, null);
    Type result = Type.getReturnType(descriptor);
    boolean returnsTimeLeft = result.equals(Type.LONG_TYPE);
    LabelNode from = new LabelNode();
    LabelNode to = new LabelNode();
    LabelNode handler = new LabelNode();
    InsnList code = method.instructions;
    if (returnsTimeLeft) {
      code.add(MethodCode.list(new VarInsnNode(Opcodes.LLOAD, 1), now()));
      code.add(new InsnNode(Opcodes.LADD));
      code.add(new VarInsnNode(Opcodes.LSTORE, DEADLINE));
    }
    code.add(from);
    int local = 0;
    for (Type argument : Type.getArgumentTypes(descriptor)) {
      code.add(new VarInsnNode(argument.getOpcode(Opcodes.ILOAD), local));
      local += argument.getSize();
    }
    code.add(
        MethodCode.list(
            new MethodInsnNode(Opcodes.INVOKEINTERFACE, CONDITION, call.name, call.desc, true),
            to,
            new InsnNode(Opcodes.ACONST_NULL),
            ExploreHooks.call("awaited", AWAITED),
            new InsnNode(result.getOpcode(Opcodes.IRETURN)),
            handler));
    if ((owner.version & 0xFFFF) >= Opcodes.V1_6) {
      Object[] locals =
          returnsTimeLeft ? new Object[] {CONDITION, Opcodes.LONG, Opcodes.LONG} : new Object[0];
      code.add(new FrameNode(Opcodes.F_NEW, locals.length, locals, 1, new Object[] {INTERRUPTED}));
    }
    code.add(ExploreHooks.call("awaited", AWAITED));
    if (returnsTimeLeft) {
      code.add(MethodCode.list(new VarInsnNode(Opcodes.LLOAD, DEADLINE), now()));
      code.add(new InsnNode(Opcodes.LSUB));
    } else if (result.equals(Type.BOOLEAN_TYPE)) {
      code.add(new InsnNode(Opcodes.ICONST_1));
    }
    code.add(new InsnNode(result.getOpcode(Opcodes.IRETURN)));
    method.tryCatchBlocks.add(new TryCatchBlockNode(from, to, handler, INTERRUPTED));
    method.visitMaxs(4, DEADLINE + 2);
    return method;
  }

  private static AbstractInsnNode now() {
    return ExploreHooks.call("jdkNanoTime", "()J");
  }
}
