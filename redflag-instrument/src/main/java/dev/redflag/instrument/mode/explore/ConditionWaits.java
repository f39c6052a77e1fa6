package dev.redflag.instrument.mode.explore;

import dev.redflag.instrument.schedule.MethodCode;
import org.objectweb.asm.Opcodes;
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
 * Lets {@code Condition.await} return spuriously, which the JDK's implementation never does. The
 * scheduler interrupts the wait, and a generated method turns the exception into a normal return.
 */
final class ConditionWaits {
  private static final String CONDITION = "java/util/concurrent/locks/Condition";
  private static final String INTERRUPTED = "java/lang/InterruptedException";
  private static final String NAME = "redflag$await";
  private static final String DESCRIPTOR = "(L" + CONDITION + ";)V";

  private ConditionWaits() {}

  /** Redirects the calls of a class to the generated method. Run this after all other changes. */
  static void weave(ClassNode owner) {
    boolean inInterface = (owner.access & Opcodes.ACC_INTERFACE) != 0;
    boolean needed = false;
    for (MethodNode method : owner.methods) {
      for (AbstractInsnNode insn : method.instructions) {
        if (insn instanceof MethodInsnNode call && isAwait(call)) {
          call.setOpcode(Opcodes.INVOKESTATIC);
          call.owner = owner.name;
          call.name = NAME;
          call.desc = DESCRIPTOR;
          call.itf = inInterface;
          needed = true;
        }
      }
    }
    if (needed) {
      owner.methods.add(generate(owner));
    }
  }

  private static boolean isAwait(MethodInsnNode call) {
    return call.owner.equals(CONDITION) && call.name.equals("await") && call.desc.equals("()V");
  }

  private static MethodNode generate(ClassNode owner) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    MethodNode method = new MethodNode(access, NAME, DESCRIPTOR, null, null);
    LabelNode from = new LabelNode();
    LabelNode to = new LabelNode();
    LabelNode handler = new LabelNode();
    String hook = "(L" + INTERRUPTED + ";)V";
    InsnList code = method.instructions;
    code.add(
        MethodCode.list(
            from,
            new VarInsnNode(Opcodes.ALOAD, 0),
            new MethodInsnNode(Opcodes.INVOKEINTERFACE, CONDITION, "await", "()V", true),
            to,
            new InsnNode(Opcodes.ACONST_NULL),
            ExploreHooks.call("awaited", hook),
            new InsnNode(Opcodes.RETURN),
            handler));
    if ((owner.version & 0xFFFF) >= Opcodes.V1_6) {
      code.add(new FrameNode(Opcodes.F_NEW, 0, new Object[0], 1, new Object[] {INTERRUPTED}));
    }
    code.add(MethodCode.list(ExploreHooks.call("awaited", hook), new InsnNode(Opcodes.RETURN)));
    method.tryCatchBlocks.add(new TryCatchBlockNode(from, to, handler, INTERRUPTED));
    method.visitMaxs(1, 1);
    return method;
  }
}
