package dev.redflag.instrument.weave.emit;

import dev.redflag.instrument.flow.Instructions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * The calls of a method that a hook must follow even if they throw: {@code Object.wait}, and calls
 * that may have changed a JDK object or run a callback by then. The hook is inserted at the start
 * of each handler that covers such a call. It is also in an added handler, which is last in the
 * table and whose frame holds only the exception.
 */
@NullMarked
public final class GuardedCalls {
  /** A call, with the labels directly before and after it. */
  private record Call(AbstractInsnNode insn, LabelNode from, LabelNode to) {}

  private final Body body;
  private final List<Call> waits = new ArrayList<>();
  private final List<Call> changes = new ArrayList<>();
  private int methodId;

  GuardedCalls(Body body) {
    this.body = body;
  }

  /** Whether a call may get a handler. None is allowed while {@code this} is uninitialized. */
  public boolean canGuard(AbstractInsnNode call) {
    return !body.facts.prologue.contains(call);
  }

  /** Guards a call of {@code Object.wait}, and returns the label after it. */
  public LabelNode addWait(AbstractInsnNode call) {
    return add(waits, call);
  }

  /** Guards a call that may change an object and then throw, and returns the label after it. */
  public LabelNode addChange(AbstractInsnNode call) {
    return add(changes, call);
  }

  /**
   * Returns the number by which the method's handlers identify its changing calls. It is the site
   * of the first such call, which no other method has.
   *
   * @param site the site of the call that is about to be added
   */
  public int assignMethodId(int site) {
    if (changes.isEmpty()) {
      methodId = site;
    }
    return methodId;
  }

  private LabelNode add(List<Call> calls, AbstractInsnNode call) {
    LabelNode from = new LabelNode();
    body.code.insertBefore(call, from);
    LabelNode to = body.labelAfter(call);
    calls.add(new Call(call, from, to));
    return to;
  }

  /**
   * Instruments the handlers. Call this after all instructions have their hooks.
   *
   * @param hasOuterHandler whether a handler around the whole method will use {@link
   *     #notifyThrown}, which makes an added handler unnecessary
   */
  public void weaveHandlers(boolean hasOuterHandler) {
    weaveHandlers(waits, Hooks.WAITED, hasOuterHandler);
    weaveHandlers(changes, Hooks.STATE_THROWN, hasOuterHandler);
  }

  private void weaveHandlers(List<Call> calls, Hooks hook, boolean hasOuterHandler) {
    if (calls.isEmpty()) {
      return;
    }
    Set<LabelNode> instrumented = new HashSet<>();
    for (Call call : calls) {
      for (TryCatchBlockNode block : Instructions.handlersOf(body.method, call.insn())) {
        if (instrumented.add(block.handler)) {
          emit(Emitter.before(body.code, Instructions.nextReal(block.handler)), hook);
        }
      }
    }
    LabelNode handler = new LabelNode();
    boolean used = false;
    for (Call call : calls) {
      if (!hasOuterHandler && canGuard(call.insn())) {
        used = true;
        body.method.tryCatchBlocks.add(
            new TryCatchBlockNode(call.from(), call.to(), handler, null));
      }
    }
    if (used) {
      emit(body.handler(handler, List.of()), hook).op(Opcodes.ATHROW); // throwable
    }
  }

  /** Emits the hooks for all guarded calls, in a handler that surrounds the whole method. */
  public void notifyThrown(Emitter handler) {
    if (!waits.isEmpty()) {
      emit(handler, Hooks.WAITED);
    }
    if (!changes.isEmpty()) {
      emit(handler, Hooks.STATE_THROWN);
    }
  }

  /** Emits a hook where the exception is on top of the stack. */
  private Emitter emit(Emitter emitter, Hooks hook) {
    return hook == Hooks.STATE_THROWN
        ? emitter.op(Opcodes.DUP).push(methodId).call(hook)
        : emitter.call(hook);
  }
}
