package dev.redflag.explore.instrument;

import dev.redflag.explore.instrument.ExploreWeaver.Role;
import dev.redflag.explore.runtime.model.Point;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.mode.replay.Operation;
import java.util.BitSet;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Names the points of one method, and knows which of them lie in loops. */
final class Sites {
  private final MethodCode code;
  private final String flags;
  private final boolean project;

  /** The instructions inside loops that wait for a condition. */
  private final BitSet polling = new BitSet();

  /** The backward jumps, and those of them whose loops count. */
  private final BitSet backward = new BitSet();

  private final BitSet counting = new BitSet();

  /** The instructions of statements that add to a variable and discard the result. */
  private final BitSet increments;

  private final BitSet onlyExits = new BitSet();
  private boolean getter;

  Sites(MethodCode code, Role role) {
    this.code = code;
    this.project = role.isProject();
    this.increments = role.hasPoints() ? Increments.in(code.original) : new BitSet();
    boolean added = MethodReferences.isSinceVersion2(code.method);
    this.flags =
        (project ? String.valueOf(Point.PROJECT) : "")
            .concat(role == Role.TEST ? String.valueOf(Point.TEST) : "")
            .concat(added ? String.valueOf(Point.SINCE_VERSION_2) : "");

    for (int i = 0; i < code.original.length; i++) {
      int target = targetOf(i);
      if (target >= 0 && target < i) {
        backward.set(i);
        inspectLoop(target, i);
      }
    }
  }

  private int targetOf(int index) {
    return code.original[index] instanceof JumpInsnNode jump
        ? code.method.instructions.indexOf(jump.label)
        : -1;
  }

  /** A loop polls if it has an exit other than that of its counter or its iterator. */
  private void inspectLoop(int first, int last) {
    int exits = code.original[last].getOpcode() == Opcodes.GOTO ? 0 : 1;
    boolean enumerates = false;
    Increments.removeCursors(increments, code.original, first, last);
    counting.set(last, carriesState(first, last));
    for (int i = first; i < last; i++) {
      AbstractInsnNode insn = code.original[i];

      enumerates |=
          (insn.getOpcode() == Opcodes.IINC && i >= last - 2)
              || (insn instanceof MethodInsnNode call && call.name.equals("hasNext"));
      exits += (targetOf(i) > last || Instructions.isReturn(insn.getOpcode())) ? 1 : 0;
    }
    if (exits > (enumerates ? 1 : 0)) {
      polling.set(first, last);
    }
  }

  /**
   * Returns true if a loop computes, or passes a local variable on to its next iteration. A counter
   * that the loop only increments is not passed on.
   */
  private boolean carriesState(int first, int last) {
    BitSet stored = new BitSet();
    BitSet inherited = new BitSet();
    BitSet incremented = new BitSet();
    BitSet read = new BitSet();
    for (int i = first; i < last; i++) {
      AbstractInsnNode insn = code.original[i];
      if (insn instanceof IincInsnNode increment) {
        incremented.set(increment.var);
      } else if (increments.get(i)) {
        if (insn instanceof VarInsnNode local) {
          incremented.set(local.var);
        }
      } else if (isArithmetic(insn)) {
        return true;
      } else if (insn instanceof VarInsnNode local && local.getOpcode() >= Opcodes.ISTORE) {
        stored.set(local.var);
      } else if (insn instanceof VarInsnNode local) {
        read.set(local.var);
        inherited.set(local.var, inherited.get(local.var) || !stored.get(local.var));
      }
    }
    return stored.intersects(inherited) || incremented.intersects(read);
  }

  /** Returns true for an instruction with which code can count. */
  static boolean isArithmetic(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    return opcode == Opcodes.IINC || (opcode >= Opcodes.IADD && opcode <= Opcodes.LUSHR);
  }

  /** Gives the points the flags {@link Point#ONLY_EXIT} and {@link Point#IN_GETTER}. */
  void markOnlyExits() {
    onlyExits.or(OnlyExits.in(code.owner, code.original));
    getter = OnlyExits.isGetter(code.original);
  }

  boolean isProject() {
    return project;
  }

  boolean isBackwardJump(int index) {
    return backward.get(index);
  }

  /** Returns true if the loop that a backward jump closes may count towards its end. */
  boolean counts(int index) {
    return counting.get(index);
  }

  /** Returns true if an instruction belongs to an increment whose result is discarded. */
  boolean increments(int index) {
    return increments.get(index);
  }

  /** Returns the instruction that pushes the name of the point at an original instruction. */
  AbstractInsnNode point(int index, Operation operation, String subject) {
    return new LdcInsnNode(text(index, operation, subject, ""));
  }

  /** Like {@link #point}, for a point that schedule files of version 1 do not know. */
  AbstractInsnNode newPoint(int index, Operation operation, String subject) {
    return new LdcInsnNode(text(index, operation, subject, String.valueOf(Point.SINCE_VERSION_2)));
  }

  private String text(int index, Operation operation, String subject, String more) {
    String file = code.owner.sourceFile == null ? "Unknown Source" : code.owner.sourceFile;
    String line = code.line(index) < 0 ? "" : ":" + code.line(index);
    String location = code.className() + '.' + code.method.name + '(' + file + line + ')';
    String all = flags + more + ((project && polling.get(index)) ? Point.IN_LOOP : "");
    all += increments.get(index) ? Point.INCREMENTS : "";
    all += onlyExits.get(index) ? Point.ONLY_EXIT : "";
    all += getter ? Point.IN_GETTER : "";
    return Point.text(operation, subject, location) + (all.isEmpty() ? "" : ";" + all);
  }
}
