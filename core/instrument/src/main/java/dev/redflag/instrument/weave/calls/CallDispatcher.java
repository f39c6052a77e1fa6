package dev.redflag.instrument.weave.calls;

import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.link.Target;
import dev.redflag.instrument.weave.calls.state.StateCallWeaver;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Offers each call of one method to all call emitters. Several of them may instrument it. */
@NullMarked
public final class CallDispatcher {
  private final Body body;
  private final CallTables tables;
  private final StateCallWeaver states;

  /** Creates the dispatcher at the entry of a method that has no hooks yet. */
  public CallDispatcher(Body body, CallTables tables) {
    this.body = body;
    this.tables = tables;
    this.states = new StateCallWeaver(body, tables.states());
  }

  /** Instruments a method call. */
  public void weave(MethodInsnNode insn) {
    if (body.isChecked()) {
      states.weave(insn);
      ArrayCallWeaver.weave(body, insn, tables.arrays());
      ArrayWrapperWeaver.weave(body, insn);
      IndirectCallWeaver.weave(body, insn);
      AtomicValueWeaver.weave(body, insn);
      BulkSegmentWeaver.weave(body, insn);
    }
    countIfUnmodelled(insn);
    PossibleEdgeWeaver.weave(body, insn);
    NativeIoWeaver.weave(body, insn);
    HandleWeaver.weave(body, insn);
    InitializationWeaver.weave(body, insn);
    CallWeaver.weave(body, insn);
  }

  /** Instruments an {@code invokedynamic} instruction. */
  public void weaveDynamic(InvokeDynamicInsnNode insn) {
    if (body.isChecked()) {
      states.weaveDynamic(insn);
    }
  }

  /** Instruments an array store if it passes an argument to {@code Objects.hash}. */
  public void weaveVarargsStore(AbstractInsnNode store) {
    if (body.isChecked()) {
      states.weaveVarargsStore(store);
    }
  }

  private void countIfUnmodelled(MethodInsnNode insn) {
    if (body.classPlan.scope().unmodelled().has(insn.owner, insn.name)) {
      String method = insn.owner.replace('/', '.') + "." + insn.name;
      String site = body.classPlan.sites().describe(body.method.name, body.line());
      Emitter.before(body.code, insn)
          .push(body.classPlan.placeholders().of(new Target.OfUnmodelledCall(method, site)))
          .call(Hooks.UNMODELLED);
    }
  }
}
