package dev.redflag.explore.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Reports the results of the reads and calls of project code, which the story of a failure shows.
 */
final class ValueReports {
  private static final String OWNER = "java/redflag/ExploreValueHook";

  /** The elements, in the order of the array opcodes. The JVM loads booleans as bytes. */
  private static final Type[] ELEMENTS = {
    Type.INT_TYPE,
    Type.LONG_TYPE,
    Type.FLOAT_TYPE,
    Type.DOUBLE_TYPE,
    Type.getType(Object.class),
    Type.BYTE_TYPE,
    Type.CHAR_TYPE,
    Type.SHORT_TYPE
  };

  private ValueReports() {}

  /** Reports the result of a call. Call this after the end of the call has been reported. */
  static void afterCall(MethodCode code, MethodInsnNode call) {
    after(code, call, Type.getReturnType(call.desc), new InsnNode(Opcodes.ACONST_NULL));
  }

  /** Reports the element that an instruction has loaded. */
  static void afterElement(MethodCode code, AbstractInsnNode load, AbstractInsnNode point) {
    after(code, load, ELEMENTS[load.getOpcode() - Opcodes.IALOAD], point);
  }

  /** Reports the value that an instruction leaves on the stack. */
  static void after(MethodCode code, AbstractInsnNode insn, Type type, AbstractInsnNode point) {
    String parameter =
        switch (type.getSort()) {
          case Type.VOID, Type.ARRAY -> "";
          case Type.BYTE, Type.SHORT -> "I";
          case Type.OBJECT -> ExploreHooks.OBJECT;
          default -> type.getDescriptor();
        };
    if (!parameter.isEmpty()) {
      code.after(
          insn,
          new InsnNode(type.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP),
          point,
          new MethodInsnNode(
              Opcodes.INVOKESTATIC,
              OWNER,
              "value",
              "(" + parameter + ExploreHooks.STRING + ")V",
              false));
    }
  }
}
