package dev.redflag.instrument.flow;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Clears the locals in which a weaver has put objects of the program. The interpreter treats a
 * local as a root until it is overwritten, so such a copy would keep its object alive.
 *
 * <p>A local is cleared if it may hold an object that no instruction reads again, and only where
 * that could be noticed: before a call, a lock, the allocation of an array, or a backward jump.
 * Code that overwrites the local or returns before that stays as short as it is. This class uses no
 * lambdas, because it also sees the JDK load.
 */
@NullMarked
public final class SpareLocals {
  private static final int[] NOWHERE = {};

  private final InsnList list;
  private final AbstractInsnNode[] code;
  private final List<TryCatchBlockNode> blocks;

  /** The local that the lowest bit of each mask stands for. */
  private final int first;

  /** For each instruction, the targets of its jumps. */
  private final int[][] targets;

  /** For each instruction, the locals that it or a later one may read. */
  private final long[] live;

  /** For each instruction, the locals that may hold an object before it. */
  private final long[] filled;

  private SpareLocals(MethodNode method, int first) {
    this.list = method.instructions;
    this.code = list.toArray();
    this.blocks = method.tryCatchBlocks;
    this.first = first;
    this.targets = new int[code.length][];
    this.live = new long[code.length + 1];
    this.filled = new long[code.length + 1];
    for (int i = 0; i < code.length; i++) {
      targets[i] = targetsOf(code[i]);
    }
  }

  /**
   * Inserts the instructions that clear the spare locals of an instrumented method.
   *
   * @param firstSpare the first local that the weaver has added
   */
  public static void clear(MethodNode method, int firstSpare) {
    int last = -1;
    for (AbstractInsnNode insn = method.instructions.getFirst();
        insn != null;
        insn = insn.getNext()) {
      last = storesObject(insn) ? Math.max(last, ((VarInsnNode) insn).var) : last;
    }
    for (int first = firstSpare; first <= last; first += Long.SIZE) {
      new SpareLocals(method, first).insertClearing();
    }
  }

  /** Returns a visitor that passes a method on with its spare locals cleared. */
  public static MethodVisitor clearing(MethodNode original, MethodVisitor next) {
    int firstSpare = original.maxLocals;
    return new MethodNode(Opcodes.ASM9, original.access, original.name, original.desc, null, null) {
      @Override
      public void visitEnd() {
        clear(this, firstSpare);
        accept(next);
      }
    };
  }

  private void insertClearing() {
    while (propagateReads()) {
      // Each round follows one more backward jump or handler.
    }
    while (propagateStores()) {
      // Likewise.
    }
    long[] stale = new long[code.length];
    for (int i = 0; i < code.length; i++) {
      stale[i] = (filled[i] != 0 && isNoticeable(i)) ? filled[i] & ~live[i] : 0;
    }
    for (int i = 0; i < code.length; i++) {
      for (long left = stale[i]; left != 0; left &= left - 1) {
        int local = first + Long.numberOfTrailingZeros(left);
        list.insertBefore(code[i], new InsnNode(Opcodes.ACONST_NULL));
        list.insertBefore(code[i], new VarInsnNode(Opcodes.ASTORE, local));
      }
    }
  }

  /** Computes {@link #live} in one backward pass, and returns true if it has changed. */
  private boolean propagateReads() {
    boolean changed = false;
    for (int i = code.length - 1; i >= 0; i--) {
      long after = fallsThrough(code[i]) ? live[i + 1] : 0;
      for (int target : targets[i]) {
        after |= live[target];
      }
      changed |= add(live, i, (after & ~written(code[i])) | read(code[i]));
    }
    for (TryCatchBlockNode block : blocks) {
      long inHandler = live[list.indexOf(block.handler)];
      int end = list.indexOf(block.end);
      for (int i = list.indexOf(block.start); inHandler != 0 && i < end; i++) {
        changed |= add(live, i, inHandler);
      }
    }
    return changed;
  }

  /** Computes {@link #filled} in one forward pass, and returns true if it has changed. */
  private boolean propagateStores() {
    boolean changed = false;
    for (int i = 0; i < code.length; i++) {
      long after = keptAt(i) & ~written(code[i]);
      after |= storesObject(code[i]) ? written(code[i]) : 0;
      changed |= add(filled, i + 1, fallsThrough(code[i]) ? after : 0);
      for (int target : targets[i]) {
        changed |= add(filled, target, after);
      }
    }
    for (TryCatchBlockNode block : blocks) {
      int handler = list.indexOf(block.handler);
      int end = list.indexOf(block.end);
      for (int i = list.indexOf(block.start); i < end; i++) {
        changed |= add(filled, handler, keptAt(i));
      }
    }
    return changed;
  }

  /** Returns the locals that may hold an object while an instruction runs. */
  private long keptAt(int index) {
    return (filled[index] != 0 && isNoticeable(index))
        ? filled[index] & live[index]
        : filled[index];
  }

  private static boolean add(long[] masks, int index, long locals) {
    long before = masks[index];
    masks[index] |= locals;
    return masks[index] != before;
  }

  /** Returns true if an instruction may take long, or may need much memory. */
  private boolean isNoticeable(int index) {
    if (code[index] instanceof MethodInsnNode call) {
      return !call.owner.startsWith("java/redflag/") || mayBlock(call);
    }
    for (int target : targets[index]) {
      if (target < index) {
        return true;
      }
    }
    return switch (code[index].getOpcode()) {
      case Opcodes.INVOKEDYNAMIC,
          Opcodes.MONITORENTER,
          Opcodes.NEWARRAY,
          Opcodes.ANEWARRAY,
          Opcodes.MULTIANEWARRAY ->
          true;
      default -> false;
    };
  }

  private static boolean mayBlock(MethodInsnNode hook) {
    return hook.owner.startsWith("java/redflag/Explore")
        || hook.name.startsWith("wait")
        || hook.name.endsWith("Wait");
  }

  private static boolean storesObject(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.ASTORE
        && (insn.getPrevious() == null || insn.getPrevious().getOpcode() != Opcodes.ACONST_NULL);
  }

  /** The return from a subroutine continues at an unknown place, which may read any local. */
  private long read(AbstractInsnNode insn) {
    if (insn.getOpcode() == Opcodes.RET) {
      return -1;
    }
    return insn.getOpcode() == Opcodes.ALOAD ? maskOf(((VarInsnNode) insn).var) : 0;
  }

  private long written(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (opcode < Opcodes.ISTORE || opcode > Opcodes.ASTORE) {
      return 0;
    }
    int local = ((VarInsnNode) insn).var;
    boolean wide = opcode == Opcodes.LSTORE || opcode == Opcodes.DSTORE;
    return maskOf(local) | (wide ? maskOf(local + 1) : 0);
  }

  private long maskOf(int local) {
    return (local >= first && local < first + Long.SIZE) ? 1L << (local - first) : 0;
  }

  private static boolean fallsThrough(AbstractInsnNode insn) {
    return insn.getOpcode() != Opcodes.RET && Instructions.fallsThrough(insn.getOpcode());
  }

  private int[] targetsOf(AbstractInsnNode insn) {
    if (!JumpTargets.hasAny(insn.getOpcode())) {
      return NOWHERE;
    }
    List<LabelNode> labels = JumpTargets.of(insn);
    int[] indices = new int[labels.size()];
    for (int i = 0; i < indices.length; i++) {
      indices[i] = list.indexOf(labels.get(i));
    }
    return indices;
  }
}
