package dev.redflag.instrument.weave.calls.state;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import dev.redflag.instrument.config.StateMethods;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.weave.emit.Arguments;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/** Instruments a call that reads or writes the state of its receiver. */
@NullMarked
final class ReceiverWeaver {
  private ReceiverWeaver() {}

  static void weave(Body body, MethodInsnNode insn, int entry, int number, int site) {
    int end = body.locals.firstFree() + Arguments.sizeOf(insn.desc);
    int receiver = end + StateCall.SPARE_LOCALS;
    int snapshot = receiver + 1;
    int result = snapshot + ((entry & StateMethods.KEYED) == 0 ? 1 : 2);
    StateCall call =
        new StateCall(
            insn, entry, number, Instructions.push(site), end - 1, receiver, snapshot, result);
    Emitter before = Emitter.before(body.code, insn); // receiver a b
    boolean isFollowed = ThrowingCallWeaver.isFollowed(body, insn);
    if (!isFollowed && tryCopyOperands(before, call)) {
      call.emitWithOperands(before, body);
      return;
    }
    Type[] arguments = call.arguments();
    Arguments.store(before, arguments, body.locals.firstFree());
    before.op(DUP); // receiver receiver
    if (isFollowed || call.has(StateMethods.AFTER)) {
      before.local(ASTORE, receiver).local(ALOAD, receiver);
    }
    call.emitBefore(before, body); // receiver
    Arguments.load(before, arguments, end); // receiver a b
    if (call.has(StateMethods.AFTER)) {
      call.emitAfter(Emitter.after(body.code, insn));
    }
    if (isFollowed) {
      int operand = call.has(StateMethods.MOVED) ? snapshot : -1;
      operand = call.has(StateMethods.KEYED) ? call.argumentLocal() : operand;
      ThrowingCallWeaver.weave(body, insn, receiver, operand, result + 1, number, site);
    }
  }

  /** Copies the hook's operands within the stack, and returns false if the call needs locals. */
  private static boolean tryCopyOperands(Emitter before, StateCall call) {
    int slots = Arguments.sizeOf(call.insn().desc);
    boolean passesArgument = call.has(StateMethods.KEYED | StateMethods.INDEXED);
    if (call.has(StateMethods.AFTER) || (passesArgument ? slots != 1 : slots > 2)) {
      return false;
    }
    if (passesArgument) {
      before.op(DUP2); // receiver a receiver a
    } else if (slots == 0) {
      before.op(DUP); // receiver receiver
    } else if (slots == 1) {
      before.op(DUP2).op(POP); // receiver a receiver
    } else {
      before.op(DUP2_X1).op(POP2).op(DUP_X2); // receiver a b receiver
    }
    return true;
  }
}
