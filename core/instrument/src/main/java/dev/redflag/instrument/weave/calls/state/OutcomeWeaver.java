package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.ISTORE;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;

/** Instruments a call whose effect on its receiver is known only from its outcome. */
@NullMarked
final class OutcomeWeaver {
  private final Body body;
  private final StateCall call;
  private final Type[] arguments;

  /** The first local after the stored arguments. */
  private final int end;

  private final int receiverLocal;

  /** Holds the receiver's size, or a copy of its elements, from before the call. */
  private final int snapshotLocal;

  private final int resultLocal;

  private OutcomeWeaver(Body body, StateCall call, Type[] arguments, int end) {
    this.body = body;
    this.call = call;
    this.arguments = arguments;
    this.end = end;
    this.receiverLocal = end + StateCall.SPARE_LOCALS;
    this.snapshotLocal = receiverLocal + 1;
    this.resultLocal = receiverLocal + 2;
  }

  static void weave(Body body, StateCall call) {
    Emitter before = Emitter.before(body.code, call.insn()); // receiver a b
    Type[] arguments = call.arguments();
    int end = Arguments.store(before, arguments, body.locals.firstFree()); // receiver
    OutcomeWeaver weaver = new OutcomeWeaver(body, call, arguments, end);
    weaver.emitBefore(before);
    weaver.guard();
    weaver.emitAfter(Emitter.after(body.code, call.insn()));
  }

  private void emitBefore(Emitter before) {
    before.op(DUP).local(ASTORE, receiverLocal).local(ALOAD, receiverLocal); // receiver receiver
    if (call.has(StateMethods.INDEXED)) {
      identify(before.local(ILOAD, end - 1)).call(body, Hooks.STATE_CALL_AT);
    } else if (call.has(StateMethods.MOVED)) {
      identify(before).call(Hooks.STATE_CHANGING).local(ASTORE, snapshotLocal);
    } else if (call.has(StateMethods.COUNTED)) {
      identify(before).call(Hooks.STATE_COUNT).local(ISTORE, snapshotLocal);
    } else {
      identify(before).call(body, Hooks.STATE_CALL);
    }
    Arguments.load(before, arguments, end); // receiver a b
  }

  private void guard() {
    if (ThrowingCallWeaver.mayChangeAndThrow(body, call.insn())) {
      int copy = call.has(StateMethods.MOVED) ? snapshotLocal : -1;
      ThrowingCallWeaver.weave(
          body, call.insn(), receiverLocal, copy, resultLocal + 1, call.number(), call.site());
    }
  }

  /** Emits the hook after the call, which leaves the result, if any, on the stack. */
  private void emitAfter(Emitter after) {
    if (call.has(StateMethods.RETURNED)) {
      identify(after.local(ALOAD, receiverLocal)).call(Hooks.STATE_RETURNED);
      return;
    }
    Type result = Type.getReturnType(call.insn().desc);
    boolean informative = StateCall.isInformative(result);
    if (informative) {
      after.op(DUP).local(result.getOpcode(ISTORE), resultLocal);
    }
    after.local(ALOAD, receiverLocal);
    if (call.has(StateMethods.MOVED)) {
      identify(after.local(ALOAD, snapshotLocal)).call(Hooks.STATE_CHANGED);
    } else if (call.has(StateMethods.COUNTED)) {
      if (StateCall.isReference(result)) {
        after.local(ALOAD, resultLocal);
      } else {
        after.op(ACONST_NULL);
      }
      identify(after.local(ILOAD, snapshotLocal)).call(Hooks.STATE_GROWN);
    } else if (StateCall.isReference(result)) {
      identify(after.local(ALOAD, resultLocal)).call(Hooks.STATE_AFTER_OBJECT);
    } else {
      if (arguments.length > 0 && StateCall.isReference(arguments[0])) {
        after.local(ALOAD, end - 1);
      } else {
        after.op(ACONST_NULL);
      }
      if (informative) {
        after.local(ILOAD, resultLocal);
      } else {
        after.push(0);
      }
      identify(after).call(Hooks.STATE_AFTER);
    }
  }

  /** Pushes the method number and the site, which are the last arguments of every hook. */
  private Emitter identify(Emitter emitter) {
    return emitter.push(call.number()).push(call.site());
  }
}
