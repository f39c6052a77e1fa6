package dev.redflag.instrument.mode.explore;

import static dev.redflag.instrument.mode.explore.ExploreHooks.OBJECT;
import static dev.redflag.instrument.mode.explore.ExploreHooks.STRING;

import dev.redflag.instrument.mode.explore.ExploreWeaver.Role;
import dev.redflag.instrument.schedule.MethodCode;
import dev.redflag.runtime.mode.explore.model.Operation;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** Reports monitors to the scheduler, and the methods in which it must not preempt a thread. */
final class MonitorEvents {
  private MonitorEvents() {}

  static void weave(MethodCode code, Role role) {
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      if (insn.getOpcode() == Opcodes.MONITORENTER) {
        code.before(
            insn,
            new InsnNode(Opcodes.DUP),
            role == Role.APPLICATION
                ? ExploreHooks.point(code, i, Operation.LOCK, "")
                : new InsnNode(Opcodes.ACONST_NULL),
            ExploreHooks.call("monitorEnter", "(" + OBJECT + STRING + ")V"));
      } else if (insn.getOpcode() == Opcodes.MONITOREXIT) {
        weaveExit(code, insn);
      }
    }
    String name = code.method.name;
    if ((code.method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
      pin(code, SynchronizedMethods.pushMonitor(code.owner, code.method));
    } else if (role != Role.JDK && (name.equals("<clinit>") || name.equals("loadClass"))) {
      pin(code, new InsnNode(Opcodes.ACONST_NULL));
    }
  }

  /**
   * Inserts the hook outside the ranges that end with the instruction. Their handlers release the
   * monitor, and HotSpot compiles no method in which that could happen twice.
   */
  private static void weaveExit(MethodCode code, AbstractInsnNode exit) {
    LabelNode released = new LabelNode();
    for (AbstractInsnNode next = exit.getNext();
        next != null && next.getOpcode() < 0;
        next = next.getNext()) {
      for (TryCatchBlockNode block : code.method.tryCatchBlocks) {
        block.end = block.end == next ? released : block.end;
      }
    }
    code.after(exit, released, ExploreHooks.call("exit", "()V"));
  }

  /** Brackets the whole method with the hooks {@code pin} and {@code exit}. */
  private static void pin(MethodCode code, AbstractInsnNode pushMonitor) {
    MethodNode method = code.method;
    for (AbstractInsnNode insn : code.original) {
      if (ExploreHooks.returns(insn)) {
        code.before(insn, ExploreHooks.call("exit", "()V"));
      }
    }
    LabelNode from = new LabelNode();
    ExploreHooks.atEntry(code, pushMonitor, ExploreHooks.call("pin", "(" + OBJECT + ")V"), from);
    LabelNode handler = new LabelNode();
    InsnList end = MethodCode.list(handler);
    ExploreHooks.addHandlerFrame(code.owner, end);
    end.add(ExploreHooks.call("exit", "()V"));
    end.add(new InsnNode(Opcodes.ATHROW));
    method.instructions.add(end);
    method.tryCatchBlocks.add(new TryCatchBlockNode(from, handler, handler, null));
  }
}
