package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.MethodFacts;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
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
  static boolean isOne(MethodFacts facts, QuietCode brief) {
    AbstractInsnNode[] code = facts.original;
    if (facts.isInitializer()
        || facts.isConstructor()
        || facts.isSynchronized()
        || code.length > MAX_INSTRUCTIONS
        || !mayBeOne(code)
        || !brief.hasPlainHandlers(facts.method)) {
      return false;
    }
    boolean[] inLoop = facts.inLoops();
    boolean accesses = false;
    for (int i = 0; i < code.length && !accesses; i++) {
      accesses =
          inLoop[i]
              && code[i] instanceof MethodInsnNode call
              && call.getOpcode() != Opcodes.INVOKEINTERFACE
              && brief.accessesElements(call);
    }
    if (!accesses) {
      return false;
    }
    for (AbstractInsnNode insn : code) {
      if (Instructions.isReal(insn) && !brief.has(facts.method, insn)) {
        return false;
      }
    }
    return true;
  }

  /** A glance: whether the method makes calls, and has nothing that is never quiet. */
  private static boolean mayBeOne(AbstractInsnNode[] code) {
    boolean calls = false;
    for (AbstractInsnNode insn : code) {
      int opcode = insn.getOpcode();
      if (opcode >= Opcodes.INVOKEINTERFACE && opcode <= Opcodes.NEW) {
        return false;
      }
      calls |= opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKESTATIC;
    }
    return calls;
  }
}
