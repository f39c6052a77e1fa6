package dev.redflag.predict.instrument;

import dev.redflag.instrument.config.SteeringPoint;
import dev.redflag.instrument.flow.Elements;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Inserts the hooks at steering points. */
@NullMarked
final class SteeringWeaver {
  private SteeringWeaver() {}

  /** Weaves a method. Each point is one party, and has the bit of its position in the list. */
  static void weave(MethodCode code, List<SteeringPoint> points) {
    int initialized = Instructions.endOfDelegation(code.method); // Before it, no hook takes "this".
    for (int i = 0; i < code.original.length; i++) {
      AbstractInsnNode insn = code.original[i];
      int parties = 0;
      for (int party = 0; party < points.size(); party++) {
        parties |= matches(points.get(party), code, i) ? 1 << party : 0;
      }
      if (parties != 0 && points.get(0).action() == SteeringPoint.Action.LOCK) {
        AbstractInsnNode[] arrival = arrive(new InsnNode(Opcodes.ACONST_NULL), parties);
        if (i == 0) {
          code.in(MethodHooks.Layer.OUTER).atEntry(arrival);
        } else {
          code.in(MethodHooks.Layer.OUTER).after(insn, arrival);
        }
      } else if (parties != 0 && (i >= initialized || insn.getOpcode() != Opcodes.PUTFIELD)) {
        weaveAccess(code, insn, parties);
        code.after(insn, ScheduleCalls.hook("pass", "()V"));
      }
    }
  }

  private static void weaveAccess(MethodCode code, AbstractInsnNode insn, int parties) {
    int opcode = insn.getOpcode();
    if (insn instanceof MethodInsnNode call) {
      ScheduleCalls.passReceiver(code, call, ContainerMethods.isKeyed(call), "arrive", parties);
    } else if (insn instanceof FieldInsnNode) {
      boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
      InsnNode target = new InsnNode(isStatic ? Opcodes.ACONST_NULL : Opcodes.DUP);
      code.below(insn, Operands.aboveTarget(insn), arrive(target, parties));
    } else {
      code.below(
          insn,
          Operands.aboveTarget(insn),
          new InsnNode(Opcodes.DUP2),
          Instructions.push(parties),
          ScheduleCalls.hook("arriveAtElement", "(Ljava/lang/Object;II)V"));
    }
  }

  private static AbstractInsnNode[] arrive(AbstractInsnNode target, int parties) {
    return new AbstractInsnNode[] {
      target,
      new InsnNode(Opcodes.ACONST_NULL),
      Instructions.push(parties),
      ScheduleCalls.hook("arrive", ScheduleCalls.TWO_OBJECTS_AND_INT)
    };
  }

  private static boolean matches(SteeringPoint point, MethodCode code, int index) {
    if (point.line() != code.line(index)
        || !point.method().equals(code.method.name)
        || !point.className().equals(code.className())) {
      return false;
    }
    String member = point.member();
    AbstractInsnNode insn = code.original[index];
    int opcode = insn.getOpcode();
    boolean accesses =
        member.isEmpty()
            ? Elements.isAccess(opcode)
            : (insn instanceof FieldInsnNode field && field.name.equals(member));
    return switch (point.action()) {
      case READ -> accesses && !Instructions.isWrite(opcode);
      case WRITE -> accesses && Instructions.isWrite(opcode);
      case CALL ->
          insn instanceof MethodInsnNode call
              && ScheduleCalls.isVirtual(call)
              && call.name.equals(member);
      case LOCK ->
          LockCalls.startsSection(insn)
              || (index == 0 && (code.method.access & Opcodes.ACC_SYNCHRONIZED) != 0);
    };
  }
}
