package dev.redflag.explore.instrument;

import static dev.redflag.explore.instrument.ExploreHooks.OBJECT;
import static dev.redflag.explore.instrument.ExploreHooks.STRING;

import dev.redflag.explore.runtime.memory.Access;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.mode.replay.Operation;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Reports the instructions that the memory model must know: accesses, and the ends of constructors.
 * {@link MemoryCalls} reports the calls.
 */
final class MemoryAccesses {
  private static final int VOLATILE = AccessModes.ATOMIC | Access.VOLATILE;

  private final MethodCode code;
  private final Sites sites;
  private final Declarations declarations;
  private final boolean constructor;

  MemoryAccesses(MethodCode code, Sites sites, Declarations declarations) {
    this.code = code;
    this.sites = sites;
    this.declarations = declarations;
    this.constructor = code.method.name.equals("<init>");
  }

  static MethodInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(
        Opcodes.INVOKESTATIC, "java/redflag/ExploreMemoryHook", name, descriptor, false);
  }

  /** Reports only the end of a method, which may have accessed anything. */
  static void markUnobserved(MethodCode code) {
    for (AbstractInsnNode insn : code.original) {
      if (Instructions.isReturn(insn.getOpcode())) {
        code.before(insn, hook("unobserved", "()V"));
      }
    }
  }

  /** Runs after the points are inserted, so that no thread stops between a hook and its access. */
  void weave() {
    if (code.method.name.equals("<clinit>")) {
      markUnobserved(code);
      return;
    } else if (code.method.name.equals("entrySet")) {
      markUnobserved(code); // AbstractMap works on the result, which may be a concurrent set.
    }
    MemoryCalls calls = new MemoryCalls(code, sites, declarations);

    int initialized = Instructions.endOfDelegation(code.method);
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      int opcode = insn.getOpcode();
      if (insn instanceof MethodInsnNode call) {

        calls.weave(i, call);
      } else if (insn instanceof InvokeDynamicInsnNode dynamic) {
        calls.weaveDynamic(dynamic);
      } else if (insn instanceof FieldInsnNode field) {
        if (i >= initialized || opcode != Opcodes.PUTFIELD) {
          weaveField(i, field);
        }
      } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
        weaveElement(i, AccessModes.READ, opcode - Opcodes.IALOAD);
      } else if (Elements.isStore(opcode) && !code.isProbe(insn)) {
        weaveElement(i, AccessModes.WRITE, opcode - Opcodes.IASTORE);
      } else if (opcode == Opcodes.RETURN && constructor) {
        reportFinalFields(insn);
      }
    }
  }

  private void weaveField(int index, FieldInsnNode insn) {
    Declarations.Field field =
        insn.owner.startsWith("java/")
            ? null
            : declarations.field(insn.owner, insn.name, insn.desc);
    int opcode = insn.getOpcode();
    boolean reads = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
    if (field == null
        || (field.access() & Opcodes.ACC_FINAL) != 0
        || insn.name.startsWith("$jacoco")) {
      return;
    } else if (opcode == Opcodes.GETFIELD) {
      code.before(insn, new InsnNode(Opcodes.DUP));
    } else if (opcode == Opcodes.PUTFIELD && Type.getType(insn.desc).getSize() == 1) {
      code.before(
          insn, new InsnNode(Opcodes.DUP2), new InsnNode(Opcodes.POP)); // object value object
    } else if (opcode == Opcodes.PUTFIELD) {
      code.before(insn, new InsnNode(Opcodes.DUP2_X1), new InsnNode(Opcodes.POP2)); // value object
      code.before(insn, new InsnNode(Opcodes.DUP_X2)); // object value object
    } else if ((code.owner.version & 0xFFFF) >= Opcodes.V1_5) {
      code.before(insn, new LdcInsnNode(Type.getObjectType(insn.owner)));
    } else {
      code.after(insn, hook("unobserved", "()V")); // The class file cannot name a class.
      return;
    }
    int mode = reads ? AccessModes.READ : AccessModes.WRITE;
    if ((field.access() & Opcodes.ACC_VOLATILE) != 0) {
      mode |= VOLATILE | (reads ? AccessModes.ACQUIRE : AccessModes.RELEASE);
    }
    code.before(insn, new LdcInsnNode((int) (insn.desc.length() == 1 ? insn.desc.charAt(0) : 'L')));
    code.before(insn, report(index, mode, field.owner().replace('/', '.') + '.' + insn.name));
    code.after(insn, hook("accessed", "()V"));
  }

  private void weaveElement(int index, int mode, int type) {
    AbstractInsnNode insn = code.original[index];
    AbstractInsnNode[] report = report(index, mode, Elements.ARRAYS.get(type));
    code.below(
        insn,
        Operands.aboveTarget(insn),
        new InsnNode(Opcodes.DUP2),
        report[0],
        report[1],
        report[2]);
    code.after(insn, hook("accessed", "()V"));
  }

  /** Returns the call that reports an access. It takes a holder and a number from the stack. */
  private AbstractInsnNode[] report(int index, int mode, String subject) {
    Operation operation = (mode & AccessModes.READ) != 0 ? Operation.READ : Operation.WRITE;
    return new AbstractInsnNode[] {
      new LdcInsnNode(mode),
      sites.point(index, operation, subject),
      hook("access", "(" + OBJECT + "II" + STRING + ")V")
    };
  }

  private void reportFinalFields(AbstractInsnNode end) {
    for (FieldNode field : code.owner.fields) {
      if ((field.access & (Opcodes.ACC_FINAL | Opcodes.ACC_STATIC)) == Opcodes.ACC_FINAL
          && MemoryCalls.mayHoldVariables(Type.getType(field.desc))) {
        code.before(
            end,
            new VarInsnNode(Opcodes.ALOAD, 0),
            new FieldInsnNode(Opcodes.GETFIELD, code.owner.name, field.name, field.desc),
            hook("frozen", "(" + OBJECT + ")V"));
      }
    }
  }
}
