package dev.redflag.instrument.weave;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.GETFIELD;

import dev.redflag.instrument.optimize.FieldArrayPlan;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;

/** Emits the code that takes an array's shadow from the injected field next to its own field. */
@NullMarked
final class FieldArrayWeaver {
  private FieldArrayWeaver() {}

  /** Instruments a {@code getfield} if the plan has accesses that use its array's shadow. */
  static void weaveLoad(Body body, FieldInsnNode insn) {
    FieldArrayPlan.Load load = body.plan.fieldArrays().loadAt(insn);
    if (load == null) {
      return;
    }
    int holder = body.locals.holder(load);
    int shadow = body.locals.holderShadow(load);
    Emitter.before(body.code, insn).op(DUP).local(ASTORE, holder); // holder
    Emitter after =
        Emitter.after(body.code, insn) // array
            .local(ALOAD, holder) // array holder
            .field(GETFIELD, insn.owner, load.field().shadowMember(), "Ljava/lang/Object;")
            .local(ASTORE, shadow); // array
    for (AbstractInsnNode access : load.inLoops()) {
      if (body.locals.hasArrayShadow(access)) {
        after
            .op(DUP) // array array
            .local(ALOAD, holder)
            .local(ALOAD, shadow)
            .add(fieldNumber(body, load))
            .call(Hooks.SHADOW_BESIDE) // array shadow
            .local(ASTORE, body.locals.arrayShadow(access)); // array
      }
    }
  }

  /** The class number is in the upper half, and the field's ordinal in the lower half. */
  private static LdcInsnNode fieldNumber(Body body, FieldArrayPlan.Load load) {
    long owner = body.classPlan.placeholders().ofClass(load.owner());
    return new LdcInsnNode((owner << 32) | load.field().ordinal());
  }

  /** Emits the check of an access. It consumes a copy of the array and the index. */
  static void checkAccess(
      Emitter emitter, Body body, FieldArrayPlan.Load load, int site, Hooks hook) {
    emitter // array index
        .local(ALOAD, body.locals.holder(load))
        .local(ALOAD, body.locals.holderShadow(load))
        .pushThread(body)
        .add(fieldNumber(body, load))
        .push(site) // array index holder shadow thread field site
        .call(hook);
  }
}
