package dev.redflag.instrument.weave;

import static org.objectweb.asm.Opcodes.AASTORE;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;

import dev.redflag.instrument.optimize.CountedLoop;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.ElementChecks;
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
    Emitter before = Emitter.before(body.code, insn).op(DUP2); // array index array index
    CountedLoop loop = body.plan.loops().loopOfInvariantRead(insn);
    if (loop == null) {
      check(body, insn, before, site); // array index
      return;
    }
    before
        .pushThread(body)
        .local(Opcodes.ILOAD, loop.counter())
        .local(Opcodes.ILOAD, body.locals.loopStart(loop))
        .push(site)
        .call(Hooks.READ_ARRAY_FIRST); // array index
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
    boolean wide = insn.getOpcode() == Opcodes.LASTORE || insn.getOpcode() == Opcodes.DASTORE;
    ElementChecks.copyLocation(before, wide); // array index value array index
    check(body, insn, before, site);
  }

  /** A store that may fail by the element's type: checked when it has not. */
  private static void referenceStore(Body body, AbstractInsnNode insn, int site) {
    Emitter before = Emitter.before(body.code, insn); // array index value
    before.op(DUP_X2).op(POP); //                        value array index
    before.op(DUP2_X1); //                               array index value array index
    before.op(DUP2_X1).op(POP2); //                      array index array index value
    Emitter after = Emitter.after(body.code, insn); //   array index
    check(body, insn, after, site);
  }

  /** Emits code that consumes an array and an index, and checks that access now or later. */
  private static void check(Body body, AbstractInsnNode insn, Emitter at, int site) {
    CountedLoop loop = body.plan.loops().loopOfProgression(insn);
    if (loop == null) {
      ElementChecks.check(body, at, site, insn.getOpcode());
    } else {
      body.deferCheck(insn, site);
      new ProgressionWeaver(body, loop, insn).advance(at);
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
