package dev.redflag.instrument.weave;

import dev.redflag.instrument.optimize.PeeledLoop;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * Lets an instrumented loop run only its first iteration, and continue in a copy that lacks the
 * hooks of its invariant accesses. The copy follows the loop directly, so the same exception
 * handlers and local variable entries cover it.
 */
@NullMarked
final class LoopPeeler {
  private final MethodNode method;
  private final List<PeeledLoop> loops;
  private final Set<AbstractInsnNode> omitted = new HashSet<>();

  LoopPeeler(MethodNode method, List<PeeledLoop> loops) {
    this.method = method;
    this.loops = loops;
  }

  /** Returns true if only the first iteration of a loop runs the hooks of an instruction. */
  boolean isInvariant(AbstractInsnNode insn) {
    for (PeeledLoop loop : loops) {
      if (loop.invariant().contains(insn)) {
        return true;
      }
    }
    return false;
  }

  /** Leaves out of the copy what has been inserted around an access, between its old neighbors. */
  void omitHooks(AbstractInsnNode previous, AbstractInsnNode access, AbstractInsnNode next) {
    for (AbstractInsnNode insn = previous.getNext(); !insn.equals(next); insn = insn.getNext()) {
      omitted.add(insn);
    }
    omitted.remove(access);
  }

  /** Adds the copies. Call this when the method has all its hooks. */
  void peel() {
    for (PeeledLoop loop : loops) {
      Map<LabelNode, LabelNode> labels = copyLabels(loop);
      if (labels != null) {
        method.instructions.insert(loop.back(), copy(loop, labels));
        loop.back().label = labels.get(loop.head());
      }
    }
  }

  /**
   * Returns the label that stands for each one in the copy. Returns null if the copy would save no
   * hook, or if a hook in the loop has an exception handler.
   */
  private @Nullable Map<LabelNode, LabelNode> copyLabels(PeeledLoop loop) {
    Map<LabelNode, LabelNode> labels = new HashMap<>();
    boolean savesHook = false;
    for (AbstractInsnNode insn = loop.head(); !insn.equals(loop.back()); insn = insn.getNext()) {
      savesHook |= omitted.contains(insn);
      if (insn instanceof LabelNode label) {
        labels.put(label, new LabelNode());
      }
    }
    for (TryCatchBlockNode block : method.tryCatchBlocks) {
      if (isInside(block.start, loop, labels) || isInside(block.end, loop, labels)) {
        return null;
      }
    }
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof LabelNode label) {
        labels.putIfAbsent(label, label);
      }
    }
    return savesHook ? labels : null;
  }

  private static boolean isInside(LabelNode label, PeeledLoop loop, Map<LabelNode, LabelNode> own) {
    return own.containsKey(label) && !label.equals(loop.head());
  }

  private InsnList copy(PeeledLoop loop, Map<LabelNode, LabelNode> labels) {
    InsnList copy = new InsnList();
    AbstractInsnNode end = loop.back().getNext();
    for (AbstractInsnNode insn = loop.head();
        insn != null && !insn.equals(end);
        insn = insn.getNext()) {
      if (insn instanceof LabelNode || !omitted.contains(insn)) {
        copy.add(insn.clone(labels));
      }
    }
    // Without an entry of its own, the head would have the line of the jump before it.
    AbstractInsnNode line = loop.head();
    while (line != null && !(line instanceof LineNumberNode)) {
      line = line.getPrevious();
    }
    if (line instanceof LineNumberNode before
        && !(loop.head().getNext() instanceof LineNumberNode)) {
      copy.insert(copy.getFirst(), new LineNumberNode(before.line, labels.get(loop.head())));
    }
    return copy;
  }
}
