package dev.redflag.instrument.weave.calls.state;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * A call that accesses the state of its receiver.
 *
 * @param insn the instruction
 * @param entry the method's entry in {@link StateMethods}: its number and its flags
 * @param number the method number that the hooks receive
 * @param site the site of the call
 */
@NullMarked
record StateCall(MethodInsnNode insn, int entry, int number, int site) {
  /**
   * The number of locals after the arguments that are left to other hooks at the same call, for the
   * receiver, the result and a copy.
   */
  static final int SPARE_LOCALS = 4;

  /** Whether the entry has one of the flags of {@link StateMethods}. */
  boolean has(int flag) {
    return (entry & flag) != 0;
  }

  Type[] arguments() {
    return Type.getArgumentTypes(insn.desc);
  }

  /** Returns the method number of an entry, without its flags. */
  static int numberOf(int entry) {
    return entry & ~StateMethods.FLAGS;
  }

  /** Whether a result can show what a call did: it is a reference, or an int on the stack. */
  static boolean isInformative(Type result) {
    return switch (result.getSort()) {
      case Type.VOID, Type.LONG, Type.FLOAT, Type.DOUBLE -> false;
      default -> true;
    };
  }

  static boolean isReference(Type type) {
    return type.getSort() >= Type.ARRAY;
  }

  /** Emits the basic hook, which consumes the object on top of the stack. */
  static void emitAccess(Body body, Emitter emitter, int number, int site) {
    emitter.push(number).push(site).call(body, Hooks.STATE_CALL);
  }
}
