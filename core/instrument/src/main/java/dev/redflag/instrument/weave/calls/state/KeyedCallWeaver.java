package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;
import static org.objectweb.asm.Opcodes.LLOAD;
import static org.objectweb.asm.Opcodes.LSTORE;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/** Instruments a call that accesses the value stored under a key. */
@NullMarked
final class KeyedCallWeaver {
  private KeyedCallWeaver() {}

  static void weave(Body body, StateCall call) {
    Emitter before = Emitter.before(body.code, call.insn());
    Type[] arguments = call.arguments();
    if (call.has(StateMethods.AFTER)) {
      weaveWithOutcome(body, before, call, arguments);
    } else if (arguments.length == 1) {
      before
          .op(DUP2)
          .push(call.number())
          .push(call.site()); // receiver key receiver key number site
      before.call(body, Hooks.STATE_VALUE); // receiver key
    } else {
      int end = Arguments.store(before, arguments, body.locals.firstFree()); // receiver
      loadKey(before.op(DUP), arguments, end).push(call.number()).push(call.site());
      before.call(body, Hooks.STATE_VALUE); // receiver
      Arguments.load(before, arguments, end); // receiver key a
    }
  }

  private static void weaveWithOutcome(
      Body body, Emitter before, StateCall call, Type[] arguments) {
    int end = Arguments.store(before, arguments, body.locals.firstFree()); // receiver
    int receiverLocal = end + StateCall.SPARE_LOCALS;
    int snapshotLocal = receiverLocal + 1; // a long
    int resultLocal = receiverLocal + 3;
    before.op(DUP).local(ASTORE, receiverLocal).local(ALOAD, receiverLocal); // receiver receiver
    loadKey(before, arguments, end).push(call.number()).push(call.site());
    before.call(Hooks.STATE_VALUE_COUNT).local(LSTORE, snapshotLocal); // receiver
    Arguments.load(before, arguments, end); // receiver key a

    Emitter after = Emitter.after(body.code, call.insn()); // [result]
    Type result = Type.getReturnType(call.insn().desc);
    boolean informative = StateCall.isInformative(result);
    if (informative) {
      after.op(DUP).local(result.getOpcode(ISTORE), resultLocal);
    }
    loadKey(after.local(ALOAD, receiverLocal), arguments, end);
    if (StateCall.isReference(result)) {
      after.local(ALOAD, resultLocal).push(0);
    } else if (informative) {
      after.op(ACONST_NULL).local(ILOAD, resultLocal);
    } else {
      after.op(ACONST_NULL).push(0);
    } // [result] receiver key objectResult intResult
    after.local(LLOAD, snapshotLocal).push(call.number()).push(call.site());
    after.call(Hooks.STATE_VALUE_RETURNED); // [result]
  }

  /** Pushes the first argument, or null if the call has none. */
  private static Emitter loadKey(Emitter emitter, Type[] arguments, int end) {
    return arguments.length == 0 ? emitter.op(ACONST_NULL) : emitter.local(ALOAD, end - 1);
  }
}
