package dev.redflag.instrument.weave;

import dev.redflag.instrument.config.CallTables;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.SpareLocals;
import dev.redflag.instrument.link.Placeholders;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.weave.calls.CallDispatcher;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.site.FieldRecord;
import java.util.BitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Instruments one method according to its plan, by passing each instruction to its emitter. */
@NullMarked
final class MethodWeaver {
  private final Body body;
  private final CallDispatcher calls;

  MethodWeaver(Body body, CallTables tables) {
    this.body = body;
    this.calls = new CallDispatcher(body, tables);
  }

  /**
   * Inserts the hooks in place.
   *
   * @param indices the original bytecode index of each node of the instruction list, if known
   * @param hooks what features have requested, if anything
   * @return whether the method was changed
   */
  boolean weave(int @Nullable [] indices, @Nullable MethodHooks hooks) {
    AbstractInsnNode[] original = body.facts.original;
    StampWeaver stamps = new StampWeaver(body, original);
    // All analyses are complete, so the method may change from here on.
    Placeholders placeholders = body.classPlan.placeholders();
    BitSet replaced =
        hooks == null
            ? null
            : hooks.insertOuter(body.method, original, body.isChecked(), placeholders);
    body.locals.allocate(body.facts, body.plan);
    ExitWeaver exits = new ExitWeaver(body);
    stamps.weave();
    LoopPeeler peeler = new LoopPeeler(body.method, body.plan.loops().peeled());
    for (int i = 0; i < original.length; i++) {
      AbstractInsnNode insn = original[i];
      if (insn instanceof LineNumberNode number) {
        body.moveToLine(number.line);
      } else if (mayHaveHook(insn.getOpcode()) && (replaced == null || !replaced.get(i))) {
        body.moveTo(insn, indices == null ? -1 : indices[i]);
        AbstractInsnNode previous = insn.getPrevious();
        AbstractInsnNode next = insn.getNext();
        weaveInstruction(insn);
        if (peeler.isInvariant(insn)) {
          peeler.omitHooks(previous, insn, next);
        }
      }
    }
    body.moveToEntry();
    LoopWeaver.weave(body);
    body.guarded.weaveHandlers(exits.handles());
    exits.weave(original);
    if (body.facts.isConstructor() && hasLateFinals()) {
      Emitter.atStart(body.code) // The verifier allows this write before super(...).
          .local(Opcodes.ALOAD, 0)
          .call(Hooks.CONSTRUCTING)
          .field(
              Opcodes.PUTFIELD, body.context.internalName(), FieldRecord.CONSTRUCTION_MEMBER, "J");
    }
    if (isFinalizer()) {
      Emitter.atStart(body.code).local(Opcodes.ALOAD, 0).call(Hooks.FINALIZING);
    }
    MonitorWeaver.guardExits(body);
    stamps.guard();
    SpareLocals.clear(body.method, Math.max(body.method.maxLocals, body.locals.thread() + 1));
    if (hooks != null) {
      hooks.insertInner(body.method, original, placeholders);
    }
    peeler.peel();
    return body.code.size() != original.length;
  }

  private static boolean mayHaveHook(int opcode) {
    return opcode >= Opcodes.RETURN || Elements.isAccess(opcode);
  }

  private boolean hasLateFinals() {
    for (FieldRecord field : body.context.record().fields) {
      if (field.isLateFinal()) {
        return !body.classPlan.isReference(); // A reference's class shares its host's record.
      }
    }
    return false;
  }

  private boolean isFinalizer() {
    return body.method.name.equals("finalize")
        && body.method.desc.equals("()V")
        && !body.facts.isStatic();
  }

  private void weaveInstruction(AbstractInsnNode insn) {
    if (insn instanceof MethodInsnNode call) {
      calls.weave(call);
      return;
    }
    if (body.classPlan.isReference()) {
      return; // The fields of a method reference's class belong to the JDK and are final.
    }
    int opcode = insn.getOpcode();
    if (Elements.isLoad(opcode)) {
      ArrayWeaver.load(body, insn);
    } else if (Elements.isStore(opcode)) {
      calls.weaveVarargsStore(insn);
      ArrayWeaver.store(body, insn);
    }
    switch (opcode) {
      case Opcodes.GETFIELD, Opcodes.PUTFIELD -> FieldWeaver.weave(body, (FieldInsnNode) insn);
      case Opcodes.GETSTATIC, Opcodes.PUTSTATIC -> StaticWeaver.weave(body, (FieldInsnNode) insn);
      case Opcodes.RETURN -> weaveConstructorEnd(insn);
      case Opcodes.MONITORENTER -> MonitorWeaver.enter(body, (InsnNode) insn);
      case Opcodes.MONITOREXIT -> MonitorWeaver.exit(body, (InsnNode) insn);
      case Opcodes.INVOKEDYNAMIC -> calls.weaveDynamic((InvokeDynamicInsnNode) insn);
      default -> {}
    }
  }

  /** The end of a constructor happens before the start of the finalizer (JLS 17.4.5). */
  private void weaveConstructorEnd(AbstractInsnNode insn) {
    if (body.facts.isConstructor() && body.context.hasFinalizer() && !body.facts.losesThis()) {
      Emitter.before(body.code, insn).local(Opcodes.ALOAD, 0).call(Hooks.CONSTRUCTED);
    }
  }
}
