package dev.redflag.instrument.weave;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP2_X2;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import dev.redflag.instrument.optimize.CountedLoop;
import dev.redflag.instrument.optimize.FieldArrayPlan;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.ElementStores;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;

/** Weaves loads and stores of array elements. */
final class ArrayWeaver {
  private ArrayWeaver() {}

  static void load(Body body, AbstractInsnNode insn) {
    int site = site(body, insn);
    if (site == 0) {
      return;
    }
    if (body.locals.hasArrayShadow(insn)) {
      Emitter before = Emitter.before(body.code, insn); // array index
      bound(body, before, insn, site, Hooks.READ_ARRAY_BOUND); // array index
      return;
    }
    FieldArrayPlan.Load load = body.plan.fieldArrays().loadFor(insn);
    if (load != null) {
      Emitter before = Emitter.before(body.code, insn).op(DUP2); // array index array index
      FieldArrayWeaver.checkAccess(
          before, body, load, site, Hooks.READ_ARRAY_OF_FIELD); // array index
      return;
    }
    Emitter.before(body.code, insn) //  array index
        .op(DUP2) //                    array index array index
        .push(site)
        .call(body, Hooks.READ_ARRAY); //     array index
  }

  static void store(Body body, AbstractInsnNode insn) {
    int site = site(body, insn);
    if (site == 0) {
      return;
    }
    if (insn.getOpcode() == AASTORE) {
      referenceStore(body, insn, site);
      return;
    }
    Emitter before = Emitter.before(body.code, insn);
    FieldArrayPlan.Load load = body.plan.fieldArrays().loadFor(insn);
    boolean wide = insn.getOpcode() == Opcodes.LASTORE || insn.getOpcode() == Opcodes.DASTORE;
    if (load != null || body.locals.hasArrayShadow(insn)) {
      if (wide) { //                                         array index value
        before.op(DUP2_X2).op(POP2); //                      value array index
      } else {
        before.op(DUP_X2).op(POP); //                        value array index
      }
      if (load == null) {
        bound(body, before, insn, site, Hooks.WRITE_ARRAY_BOUND); // value array index
      } else {
        before.op(DUP2); //                                  value array index array index
        FieldArrayWeaver.checkAccess(before, body, load, site, Hooks.WRITE_ARRAY_OF_FIELD);
      } //                                                   value array index
      if (wide) {
        before.op(DUP2_X2).op(POP2); //                      array index value
      } else {
        before.op(DUP2_X1).op(POP2); //                      array index value
      }
      return;
    }
    ElementStores.check(body, before, wide, site);
  }

  /** A store that may fail by the element's type: checked when it has not. */
  private static void referenceStore(Body body, AbstractInsnNode insn, int site) {
    Emitter before = Emitter.before(body.code, insn); // array index value
    before.op(DUP_X2).op(POP); //                        value array index
    before.op(DUP2_X1); //                               array index value array index
    before.op(DUP2_X1).op(POP2); //                      array index array index value
    Emitter after = Emitter.after(body.code, insn); //   array index
    FieldArrayPlan.Load load = body.plan.fieldArrays().loadFor(insn);
    if (load != null) {
      FieldArrayWeaver.checkAccess(after, body, load, site, Hooks.WRITE_ARRAY_OF_FIELD);
    } else if (body.locals.hasArrayShadow(insn)) {
      bound(body, after, insn, site, Hooks.WRITE_ARRAY_BOUND); // array index
      after.op(POP2);
    } else {
      after.push(site).call(body, Hooks.WRITE_ARRAY);
    }
  }

  /** The site of an access that is checked on the spot; 0 for all others. */
  private static int site(Body body, AbstractInsnNode insn) {
    if (!body.isChecked()
        || body.plan.nonEscaping().contains(insn)
        || body.plan.redundant().contains(insn)
        || body.facts.probes.contains(insn)) {
      return 0;
    }
    int site = body.elementSite(typeOf(insn.getOpcode()));
    if (!body.plan.loops().defers(insn)) {
      return site;
    }
    body.deferCheck(insn, site);
    return 0;
  }

  /** The hook of an access whose last array's shadow is kept in a variable. */
  private static void bound(
      Body body, Emitter before, AbstractInsnNode insn, int site, Hooks hook) {
    int shadow = body.locals.arrayShadow(insn);
    before
        .op(DUP2) //                                           array index array index
        .local(Opcodes.ALOAD, shadow)
        .pushThread(body);
    CountedLoop loop = body.plan.loops().loopOfInvariantRead(insn);
    Hooks called = hook;
    if (loop != null) {
      before.local(Opcodes.ILOAD, loop.counter()).local(Opcodes.ILOAD, body.locals.loopStart(loop));
      called = Hooks.READ_ARRAY_FIRST;
    }
    before
        .push(site) //                     array index array index shadow thread [turn] site
        .call(called) //                                       array index shadow
        .local(Opcodes.ASTORE, shadow); //                      array index
  }

  /** The array's type as far as the instruction tells it. */
  private static String typeOf(int opcode) {
    return switch (opcode) {
      case Opcodes.IALOAD, Opcodes.IASTORE -> "int[]";
      case Opcodes.LALOAD, Opcodes.LASTORE -> "long[]";
      case Opcodes.FALOAD, Opcodes.FASTORE -> "float[]";
      case Opcodes.DALOAD, Opcodes.DASTORE -> "double[]";
      case Opcodes.CALOAD, Opcodes.CASTORE -> "char[]";
      case Opcodes.SALOAD, Opcodes.SASTORE -> "short[]";
      default -> null; // of bytes or booleans, or of references of whatever class
    };
  }
}
