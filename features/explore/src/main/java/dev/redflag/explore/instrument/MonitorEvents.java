package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.STRING;

import dev.redflag.explore.instrument.ExploreWeaver.Role;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.mode.replay.Operation;
import dev.redflag.runtime.thread.Prefixes;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/** Reports monitors to the scheduler, and the methods in which it must not preempt a thread. */
final class MonitorEvents {
  private MonitorEvents() {}

  /** The JDK classes before whose monitors a thread may stop. Class loading uses none of them. */
  private static final Prefixes STREAMS = Prefixes.of("java/io/Print", "java/util/logging/");

  static void weave(MethodCode code, Sites sites, Role role, Declarations declarations) {
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      if (insn.getOpcode() == Opcodes.MONITORENTER) {
        weaveEntry(code, i, sites, role);
      } else if (insn.getOpcode() == Opcodes.MONITOREXIT) {
        code.after(insn, ExploreHooks.call("exit", "()V"));
      }
    }
    String name = code.method.name;
    if ((code.method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
      pin(code, SynchronizedMethods.pushMonitor(code.owner, code.method), null);
    } else if (role.hasPoints() && name.equals("<clinit>")) {
      pin(code, new InsnNode(Opcodes.ACONST_NULL), code.className());
      code.atEntry(ClassUses.beginInitializer(code, sites, declarations));
    } else if (name.equals("<clinit>") || name.equals("loadClass")) {
      pin(code);
    }
  }

  private static void weaveEntry(MethodCode code, int index, Sites sites, Role role) {
    AbstractInsnNode insn = code.original[index];
    boolean stream = role == Role.JDK && STREAMS.match(code.owner.name);
    code.before(insn, new InsnNode(Opcodes.DUP));
    if (stream || role == Role.FRAMEWORK) {
      code.before(
          insn,
          new InsnNode(stream ? Opcodes.ICONST_1 : Opcodes.ICONST_0),
          ExploreHooks.call("foreignMonitorEnter", "(" + OBJECT + "Z)V"));
    } else {
      code.before(
          insn,
          role.hasPoints()
              ? sites.point(index, Operation.LOCK, "")
              : new InsnNode(Opcodes.ACONST_NULL),
          ExploreHooks.call("monitorEnter", "(" + OBJECT + STRING + ")V"));
    }
  }

  /** Keeps a thread from being preempted in a method. */
  static void pin(MethodCode code) {
    pin(code, new InsnNode(Opcodes.ACONST_NULL), null);
  }

  /**
   * Brackets the whole method with the hooks {@code pin} and {@code exit}.
   *
   * @param initialized the class whose initialization ends with the method, if there is one
   */
  private static void pin(
      MethodCode code, AbstractInsnNode pushMonitor, @Nullable String initialized) {

    for (AbstractInsnNode insn : code.original) {
      if (Instructions.isReturn(insn.getOpcode())) {
        code.before(insn, unpin(initialized));
      }
    }
    code.onThrow(unpin(initialized));
    code.atEntry(pushMonitor, ExploreHooks.call("pin", "(" + OBJECT + ")V"));
  }

  private static AbstractInsnNode[] unpin(@Nullable String initialized) {
    InsnList hooks = MethodCode.list(ExploreHooks.call("exit", "()V"));
    if (initialized != null) {
      hooks.add(new LdcInsnNode(initialized));
      hooks.add(ExploreHooks.call("initialized", "(" + STRING + ")V"));
    }
    return hooks.toArray();
  }
}
