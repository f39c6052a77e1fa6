package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/** Instruments a call whose effect on its receiver is known before the call. */
@NullMarked
final class ReceiverWeaver {
  private ReceiverWeaver() {}

  static void weave(Body body, StateCall call) {
    Emitter before = Emitter.before(body.code, call.insn());
    Type[] arguments = call.arguments();
    if (call.has(StateMethods.INDEXED)) {
      weaveIndexed(body, before, call, arguments);
      return;
    }
    int slots = Arguments.sizeOf(call.insn().desc);
    if (slots > 2) {
      int end = Arguments.store(before, arguments, body.locals.firstFree()); // receiver
      StateCall.emitAccess(body, before.op(DUP), call.number(), call.site()); // receiver
      Arguments.load(before, arguments, end); // receiver a b c
      return;
    }
    switch (slots) {
      case 0 -> before.op(DUP); // receiver receiver
      case 1 -> before.op(DUP2).op(POP); // receiver a receiver
      default -> before.op(DUP2_X1).op(POP2).op(DUP_X2); // receiver a b receiver
    }
    StateCall.emitAccess(body, before, call.number(), call.site());
  }

  /** Instruments a call whose first argument is an index, which the hook receives. */
  private static void weaveIndexed(Body body, Emitter before, StateCall call, Type[] arguments) {
    if (arguments.length == 1) {
      before.op(DUP2); // receiver i receiver i
      before.push(call.number()).push(call.site()).call(body, Hooks.STATE_CALL_AT);
      return;
    }
    int end = Arguments.store(before, arguments, body.locals.firstFree());
    before.op(DUP).local(ILOAD, end - 1); // receiver receiver i
    before.push(call.number()).push(call.site()).call(body, Hooks.STATE_CALL_AT);
    Arguments.load(before, arguments, end); // receiver i a
  }
}
