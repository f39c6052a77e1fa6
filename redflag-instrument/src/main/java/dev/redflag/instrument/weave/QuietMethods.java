package dev.redflag.instrument.weave;

import dev.redflag.instrument.config.Optimization;
import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Tells the methods all of whose code {@linkplain QuietCode cannot synchronize}, and that call
 * others in a loop which access arrays: what these access, element after element, is entered as a
 * range where the method is left, see {@code Footprints}; not where the thread uses the class for
 * the first time, which synchronizes.
 *
 * <p>The turns of its loops are counted, since a loop that waits for another thread may never end:
 * after some thousands what was put off by then is entered. Those of counted loops are not, which
 * end where their arrays do.
 */
final class QuietMethods {
  private static final int MAX_INSTRUCTIONS = 2_000;

  private QuietMethods() {}

  /** Whether a method that is to be woven is one. */
  static boolean isOne(Body body, AbstractInsnNode[] code) {
    if (!body.checked
        || !body.plan.prunes(Optimization.FOOTPRINTS)
        || body.plan.isSelective()
        || body.compact
        || body.isInitializer()
        || body.isConstructor()
        || body.isSynchronized()
        || code.length > MAX_INSTRUCTIONS
        || !body.plan.brief().hasPlainHandlers(body.method)) {
      return false;
    }
    boolean[] inLoop = KeptLocals.loops(code);
    boolean accesses = false;
    for (int i = 0; i < code.length && !accesses; i++) {
      accesses =
          inLoop[i]
              && code[i] instanceof MethodInsnNode call
              && call.getOpcode() != Opcodes.INVOKEINTERFACE
              && body.plan.brief().accessesElements(call);
    }
    if (!accesses) {
      return false;
    }
    for (AbstractInsnNode insn : code) {
      if (Body.isReal(insn) && !body.plan.brief().has(body.method, insn)) {
        return false;
      }
    }
    return true;
  }

  /** Weaves the count, once all else is woven. */
  static void countTurns(Body body, AbstractInsnNode[] code) {
    if (!body.isQuiet) {
      return;
    }
    Set<AbstractInsnNode> counted = new HashSet<>();
    for (CountedLoop loop : body.loops) {
      counted.add(loop.back);
    }
    Set<LabelNode> met = new HashSet<>();
    for (AbstractInsnNode insn : code) {
      if (insn instanceof LabelNode label) {
        met.add(label);
      }
      boolean back = false;
      for (LabelNode target : JumpTargets.of(insn)) {
        back |= met.contains(target);
      }
      if (back && !counted.contains(insn)) {
        Emitter.before(body.code, insn)
            .local(Opcodes.ILOAD, body.stretch + 1) // turns
            .pushThread(body) //                      turns thread
            .call(Hooks.QUIET_TURN) //                turns
            .local(Opcodes.ISTORE, body.stretch + 1);
      }
    }
  }
}
