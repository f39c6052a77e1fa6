package dev.redflag.predict.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.site.Site;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The instructions that call {@code ScheduleHook}. */
@NullMarked
final class ScheduleCalls {
  static final String TWO_OBJECTS_AND_INT = "(Ljava/lang/Object;Ljava/lang/Object;I)V";

  private ScheduleCalls() {}

  /** Returns the site of an instruction, which names the call if one is given. */
  static Site site(MethodCode code, int index, @Nullable MethodInsnNode call) {
    return new Site(
        code.className(),
        code.method.name,
        code.owner.sourceFile,
        code.line(index),
        -1,
        null,
        call == null ? null : call.owner.replace('/', '.'),
        call == null ? null : call.name,
        call == null ? null : call.desc,
        false);
  }

  static boolean isVirtual(MethodInsnNode call) {
    return call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
  }

  static AbstractInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(
        Opcodes.INVOKESTATIC, "java/redflag/ScheduleHook", name, descriptor, false);
  }

  /** Calls a hook before a call, with its receiver, its first argument or null, and a number. */
  static void passReceiver(
      MethodCode code, MethodInsnNode call, boolean withArgument, String hook, int number) {
    code.below(
        call,
        Type.getArgumentTypes(call.desc),
        new InsnNode(Opcodes.DUP),
        withArgument
            ? new VarInsnNode(Opcodes.ALOAD, code.firstOperand())
            : new InsnNode(Opcodes.ACONST_NULL),
        code.number(number),
        hook(hook, TWO_OBJECTS_AND_INT));
  }
}
