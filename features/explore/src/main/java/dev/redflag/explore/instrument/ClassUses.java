package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.STRING;

import dev.redflag.explore.runtime.schedule.Initializers;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.mode.replay.Operation;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** Reports the instructions that may initialize a class, and the start of initializers. */
final class ClassUses {
  private ClassUses() {}

  /** Runs after the points are inserted, so that no thread stops between a hook and its use. */
  static void weave(MethodCode code, Sites sites, Declarations declarations) {
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      String used = usedBy(insn, declarations);
      boolean other = used != null && !used.equals(code.owner.name);
      String chain = (used != null && other) ? declarations.initializationChain(used) : "";
      if (!chain.isEmpty()) {
        code.before(
            insn,
            new LdcInsnNode(chain),
            sites.isProject()
                ? sites.newPoint(i, Operation.INITIALIZE, "")
                : new InsnNode(Opcodes.ACONST_NULL),
            ExploreHooks.call("using", "(" + STRING + STRING + ")V"));
      }
    }
  }

  private static @Nullable String usedBy(AbstractInsnNode insn, Declarations declarations) {
    int opcode = insn.getOpcode();
    if (insn instanceof TypeInsnNode type && opcode == Opcodes.NEW) {
      return type.desc;
    } else if (insn instanceof FieldInsnNode field
        && (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC)
        && !field.owner.startsWith("java/")) {
      return declarations.memberOwner(field.owner, field.name, field.desc);
    } else if (insn instanceof MethodInsnNode call
        && opcode == Opcodes.INVOKESTATIC
        && !call.owner.startsWith("java/")) {
      return declarations.memberOwner(call.owner, call.name, call.desc);
    }
    return null;
  }

  /** Returns the instructions with which an initializer claims its class. */
  static AbstractInsnNode[] beginInitializer(
      MethodCode code, Sites sites, Declarations declarations) {
    boolean stops = sites.isProject() ? mayWait(code) : usesSubclass(code, declarations);
    return new AbstractInsnNode[] {
      new LdcInsnNode(code.className()),
      stops
          ? sites.newPoint(0, Operation.INITIALIZE, code.className())
          : new InsnNode(Opcodes.ACONST_NULL),
      ExploreHooks.call("initializing", "(" + STRING + STRING + ")V")
    };
  }

  /**
   * Returns true if an initializer uses a subclass that other code can use first. This is the usual
   * cause of such deadlocks, and the only one for which a thread stops in a library's initializer.
   */
  private static boolean usesSubclass(MethodCode code, Declarations declarations) {
    for (AbstractInsnNode insn : code.original) {
      String used = usedBy(insn, declarations);
      if (used != null
          && !used.startsWith(code.owner.name + '$')
          && Initializers.hasSupertype(declarations.initializationChain(used), code.className())) {
        return true;
      }
    }
    return false;
  }

  /** Returns true if an initializer uses a lock or code outside the JDK, and so can deadlock. */
  private static boolean mayWait(MethodCode code) {
    boolean isEnum = (code.owner.access & Opcodes.ACC_ENUM) != 0;
    for (AbstractInsnNode insn : code.original) {
      String used = "java/";
      if (insn instanceof MethodInsnNode call) {
        used = call.name.startsWith("lock") ? "" : call.owner;
        used = (isEnum && used.equals(code.owner.name)) ? "java/" : used;
      } else if (insn instanceof FieldInsnNode field && !field.owner.equals(code.owner.name)) {
        used = field.owner;
      }
      if (insn.getOpcode() == Opcodes.MONITORENTER || !used.startsWith("java/")) {
        return (code.owner.access & Opcodes.ACC_SYNTHETIC) == 0;
      }
    }
    return false;
  }
}
