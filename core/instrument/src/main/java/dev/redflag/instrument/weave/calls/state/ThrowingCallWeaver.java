package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;

import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Instruments a call that may change an object and then throw. The runtime remembers the object and
 * its previous elements until the call returns or a handler catches the exception.
 */
@NullMarked
final class ThrowingCallWeaver {
  private ThrowingCallWeaver() {}

  /** Whether a call can be guarded, and runs application code or continues after a change. */
  static boolean mayChangeAndThrow(Body body, MethodInsnNode insn) {
    return switch (insn.name) {
      case "addAll", "putAll", "removeAll", "retainAll", "removeIf", "sort" ->
          !body.classPlan.isReference() && body.guarded.canGuard(insn);
      default -> false;
    };
  }

  /**
   * Inserts the hooks directly around the call.
   *
   * @param objectLocal the local that holds the object
   * @param copyLocal the local that holds its previous elements, or -1 if there is none
   * @param tokenLocal a free local for the number that the runtime gives this execution
   */
  static void weave(
      Body body,
      MethodInsnNode insn,
      int objectLocal,
      int copyLocal,
      int tokenLocal,
      int number,
      int site) {
    Emitter before = Emitter.before(body.code, insn).local(ALOAD, objectLocal);
    if (copyLocal < 0) {
      before.op(ACONST_NULL);
    } else {
      before.local(ALOAD, copyLocal);
    }
    before.push(number).push(site).push(body.guarded.assignMethodId(site));
    before.call(Hooks.STATE_TRYING).local(ISTORE, tokenLocal);
    LabelNode returned = body.guarded.addChange(insn);
    Emitter.after(body.code, returned).local(ILOAD, tokenLocal).call(Hooks.STATE_TRIED);
  }
}
