package dev.redflag.instrument.jdk;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Extends the handler of each {@code synchronized} block over the hooks that follow its {@code
 * monitorenter}. HotSpot compiles no method that an exception could leave with a monitor held.
 */
@NullMarked
final class MonitorRanges extends MethodNode {
  private final MethodVisitor next;

  private MonitorRanges(MethodNode original, MethodVisitor next) {
    super(Opcodes.ASM9, original.access, original.name, original.desc, null, null);
    this.next = next;
  }

  /** Returns a visitor that corrects the instrumented form of a method, and passes it on. */
  static MethodVisitor correcting(MethodNode original, MethodVisitor next) {
    for (AbstractInsnNode insn : original.instructions) {
      if (insn.getOpcode() == Opcodes.MONITORENTER) {
        return new MonitorRanges(original, next);
      }
    }
    return next;
  }

  @Override
  public void visitEnd() {
    for (AbstractInsnNode insn : instructions.toArray()) {
      TryCatchBlockNode block = insn.getOpcode() == Opcodes.MONITORENTER ? blockAfter(insn) : null;
      if (block != null) {
        block.start = new LabelNode();
        instructions.insert(insn, block.start);
      }
    }
    accept(next);
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable TryCatchBlockNode blockAfter(AbstractInsnNode enter) {
    for (AbstractInsnNode insn = enter.getNext();
        insn != null && !isMonitorInstruction(insn);
        insn = insn.getNext()) {
      for (TryCatchBlockNode block : tryCatchBlocks) {
        if (block.start == insn && block.type == null && releasesMonitor(block.handler)) {
          return block;
        }
      }
    }
    return null;
  }

  /** The handler of a {@code finally} block inside the monitor throws before it gets that far. */
  private static boolean releasesMonitor(LabelNode handler) {
    AbstractInsnNode insn = handler;
    while (insn != null
        && !isMonitorInstruction(insn)
        && insn.getOpcode() != Opcodes.ATHROW
        && !(insn instanceof JumpInsnNode)) {
      insn = insn.getNext();
    }
    return insn != null && insn.getOpcode() == Opcodes.MONITOREXIT;
  }

  private static boolean isMonitorInstruction(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.MONITORENTER || insn.getOpcode() == Opcodes.MONITOREXIT;
  }
}
