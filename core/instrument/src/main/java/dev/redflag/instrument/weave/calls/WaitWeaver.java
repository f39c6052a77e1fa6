package dev.redflag.instrument.weave.calls;

import static org.objectweb.asm.Opcodes.DUP;

import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Weaves calls of {@code Object.wait}, by whatever class it is named: it is final. The call stays
 * the program's own, so that what it throws is what it always threw. A wait may end by an
 * exception: the hook behind it stands also at the start of each handler that the call is in the
 * range of, and in a handler of ours, the last in the table and behind the last instruction, whose
 * frame has nothing but the exception.
 */
final class WaitWeaver {
  private WaitWeaver() {}

  static void weave(Body body, MethodInsnNode insn) {
    switch (insn.desc) {
      case "()V", "(J)V", "(JI)V" -> {}
      default -> {
        return;
      }
    }
    Type[] arguments = Type.getArgumentTypes(insn.desc);
    Emitter before = Emitter.before(body.code, insn); // monitor millis
    int end = Arguments.store(before, arguments, body.locals.firstFree()); // monitor
    before.op(DUP); //                                   monitor monitor
    before.call(Hooks.WAITING); //                       monitor
    Arguments.load(before, arguments, end); //     monitor millis
    //   invokevirtual
    Emitter.after(body.code, body.guarded.addWait(insn)).call(Hooks.WAITED);
  }
}
