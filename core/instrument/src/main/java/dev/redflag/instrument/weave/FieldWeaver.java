package dev.redflag.instrument.weave;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.DUP2_X1;
import static org.objectweb.asm.Opcodes.DUP2_X2;
import static org.objectweb.asm.Opcodes.DUP_X1;
import static org.objectweb.asm.Opcodes.DUP_X2;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.POP;
import static org.objectweb.asm.Opcodes.POP2;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.SWAP;

import dev.redflag.instrument.classfile.FieldKind;
import dev.redflag.instrument.classfile.Members;
import dev.redflag.instrument.optimize.CountedLoop;
import dev.redflag.instrument.weave.emit.Body;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import dev.redflag.runtime.site.FieldRecord;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Weaves accesses to instance fields. */
final class FieldWeaver {
  private FieldWeaver() {}

  static void weave(Body body, FieldInsnNode insn) {
    FieldKind kind = body.context.kind(insn.owner, insn.name, insn.desc);
    if (body.plan.redundant().contains(insn)) {
      return;
    } else if (body.facts.barred.contains(insn)) {
      if (kind == FieldKind.PLAIN && body.isChecked() && body.facts.isConstructor()) {
        early(body, insn);
      }
      return;
    }
    switch (kind) {
      case FINAL -> {}
      case PLAIN -> {
        FieldRecord words =
            body.compact || !body.classPlan.inlinesWords()
                ? null
                : body.context.withShadowWords(insn.owner, insn.name, insn.desc);
        if (!body.isChecked()) {
          return;
        }
        if (words != null) {
          withWords(body, insn, words);
        } else {
          access(body, insn, Hooks.READ_FIELD, null, Hooks.WRITE_FIELD);
        }
      }
      case VOLATILE, UNKNOWN ->
          access(body, insn, null, Hooks.AFTER_READ_FIELD, Hooks.BEFORE_WRITE_FIELD);
    }
  }

  /** Weaves a write before {@code super(...)}, whose target the verifier lets no hook see. */
  private static void early(Body body, FieldInsnNode insn) {
    FieldRecord field =
        body.classPlan.inlinesWords()
            ? body.context.withShadowWords(insn.owner, insn.name, insn.desc)
            : null;
    int site = body.fieldSite(insn.owner, insn.name, insn.desc, false);
    if (site == 0 || (field != null && field.isFinal())) {
      return;
    }
    Emitter after = Emitter.after(body.code, insn);
    if (field == null || Members.areShared(field)) {
      after.push(site).push(0).call(Hooks.EARLY_WRITE).op(POP2);
      return;
    }
    keepTarget(Emitter.before(body.code, insn), insn); //    target
    after.push(site).push(1).call(Hooks.EARLY_WRITE); //     target word
    after.field(PUTFIELD, insn.owner, field.writeMember(), "J");
  }

  /** Makes a write leave its target on the stack. */
  private static void keepTarget(Emitter before, FieldInsnNode write) {
    if (Type.getType(write.desc).getSize() == 2) { // target value
      before.op(DUP2_X1).op(POP2); //                 value target
      before.op(DUP); //                              value target target
      before.op(DUP2_X2).op(POP2); //                 target target value
    } else { //                                       target value
      before.op(SWAP).op(DUP_X1).op(SWAP); //         target target value
    }
  }

  /**
   * Weaves the hook after an access to a field whose words are members beside it: the code loads
   * them itself, after the access, so that it is the program's instruction that fails where the
   * target is null.
   */
  private static void withWords(Body body, FieldInsnNode insn, FieldRecord field) {
    int site = body.fieldSite(insn.owner, insn.name, insn.desc, false);
    if (site == 0) {
      return;
    }
    boolean shared = Members.areShared(field);
    boolean wide = Type.getType(insn.desc).getSize() == 2;
    Emitter before = Emitter.before(body.code, insn);
    if (insn.getOpcode() == PUTFIELD) {
      keepTarget(before, insn); //              target
      Emitter after = Emitter.after(body.code, insn);
      if (wide && body.method.name.equals("<init>")) {
        after.op(DUP).pushThread(body).push(site).call(Hooks.INITIAL_VALUE); // target
      }
      after
          .op(DUP) //                           target target
          .field(GETFIELD, insn.owner, field.writeMember(), "J"); // target written
      if (shared) { //                          what the object's words say depends on both
        after.op(DUP2_X1).op(POP2); //          written target
        after.op(DUP_X2); //                    target written target
        after.field(GETFIELD, insn.owner, field.readMember(), "J"); // target written read
      }
      Hooks ofField =
          body.plan.unshared().contains(insn)
              ? Hooks.WRITE_UNSHARED_FIELD
              : Hooks.WRITE_FIELD_WORDS;
      after
          .pushThread(body)
          .push(site) //                        target written [read] thread site
          .call(shared ? Hooks.WRITE_FIELD_OF_OBJECT : ofField);
      return;
    } //                                        target
    Emitter after = Emitter.after(body.code, insn);
    if (insn.getPrevious() instanceof VarInsnNode load && load.getOpcode() == ALOAD) {
      after // Loading the target again is shorter than copying it on the stack.
          .local(ALOAD, load.var)
          .op(DUP) //                           value target target
          .field(GETFIELD, insn.owner, field.writeMember(), "J")
          .local(ALOAD, load.var); //           value target written target
    } else {
      before.op(DUP); //                        target target
      //   getfield                             target value
      if (wide) {
        after.op(DUP2_X1).op(POP2); //          value target
      } else {
        after.op(SWAP); //                      value target
      }
      after
          .op(DUP)
          .op(DUP) //                           value target target target
          .field(GETFIELD, insn.owner, field.writeMember(), "J")
          .op(DUP2_X1)
          .op(POP2); //                         value target written target
    }
    after
        .field(GETFIELD, insn.owner, field.readMember(), "J")
        .pushThread(body); //                   value target written read thread
    CountedLoop loop = body.plan.loops().loopOfInvariantRead(insn);
    if (loop == null) {
      after.push(site).call(Hooks.READ_FIELD_WORDS); // value
    } else {
      after
          .local(ILOAD, loop.counter())
          .local(ILOAD, body.locals.loopStart(loop))
          .push(site) //                        value target written read thread counter start site
          .call(Hooks.READ_FIELD_FIRST); //     value
    }
  }

  /** Weaves the hooks before and after a read, either of which may be null, or before a write. */
  private static void access(
      Body body, FieldInsnNode insn, Hooks beforeRead, Hooks afterRead, Hooks beforeWrite) {
    int site = body.fieldSite(insn.owner, insn.name, insn.desc, false);
    if (site == 0) {
      return;
    }
    boolean wide = Type.getType(insn.desc).getSize() == 2;
    Emitter before = Emitter.before(body.code, insn);
    if (insn.getOpcode() == PUTFIELD) {
      if (wide) { //                            target value
        before.op(DUP2_X1).op(POP2); //         value target
        before.op(DUP_X2); //                   target value target
      } else { //                               target value
        before.op(DUP2).op(POP); //             target value target
      }
      before.push(site).call(body, beforeWrite); //   target value
      return;
    } //                                        target
    if (afterRead != null) {
      before.op(DUP); //                        target target
    }
    if (beforeRead != null) {
      before.op(DUP); //                        [target] target target
      before.push(site).call(beforeRead); //    [target] target
    } //   getfield                             [target] value
    if (afterRead != null) {
      Emitter after = Emitter.after(body.code, insn);
      if (wide) {
        after.op(DUP2_X1).op(POP2); //          value target
      } else {
        after.op(SWAP); //                      value target
      }
      after.push(site).call(body, afterRead); //      value
    }
  }
}
