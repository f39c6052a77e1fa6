package dev.redflag.instrument.flow;

import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Instructions that access an element of an array, by their opcodes. */
public final class Elements {
  /** The kinds of arrays, in the order of their opcodes. The JVM treats booleans as bytes. */
  public static final List<String> ARRAYS =
      List.of("int[]", "long[]", "float[]", "double[]", "Object[]", "byte[]", "char[]", "short[]");

  private Elements() {}

  public static boolean isLoad(int opcode) {
    return opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD;
  }

  public static boolean isStore(int opcode) {
    return opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
  }

  /** Returns the type of the value that a store instruction takes from the operand stack. */
  public static Type storedType(int opcode) {
    return switch (opcode) {
      case Opcodes.LASTORE -> Type.LONG_TYPE;
      case Opcodes.FASTORE -> Type.FLOAT_TYPE;
      case Opcodes.DASTORE -> Type.DOUBLE_TYPE;
      case Opcodes.AASTORE -> Type.getType(Object.class);
      default -> Type.INT_TYPE;
    };
  }

  public static boolean isAccess(int opcode) {
    return isLoad(opcode) || isStore(opcode);
  }

  /** The same, but for a store that may fail by the element's type. */
  public static boolean isSureAccess(int opcode) {
    return isAccess(opcode) && opcode != Opcodes.AASTORE;
  }

  /** How deep on the operand stack the array of an access lies, its top being 1; 0 for others. */
  public static int depthOfArray(int opcode) {
    return isLoad(opcode) ? 2 : isStore(opcode) ? 3 : 0;
  }
}
