package dev.redflag.instrument.config;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Calls of {@code Objects.equals}, {@code Objects.hashCode} and {@code Objects.hash}, which call
 * {@code equals} or {@code hashCode} of what they are given, as far as that is known to be of a
 * type of {@code java.util}: where it was loaded from a field, returned or cast just before. To ask
 * for all other objects would stand at each comparison of the program's own keys.
 */
public final class ObjectsCalls {
  /** Descriptor of {@code equals}. */
  public static final String EQUALS = "(Ljava/lang/Object;)Z";

  /** Descriptor of {@code hashCode}. */
  public static final String HASH = "()I";

  private static final String OWNER = "java/util/Objects";

  private ObjectsCalls() {}

  /**
   * The method that is called of an object.
   *
   * @param type internal name of the object's type
   * @param name the method's name
   * @param descriptor its descriptor
   */
  public record Called(String type, String name, String descriptor) {}

  /**
   * Finds the calls of a method.
   *
   * @param code its instructions
   * @return by the call; of an object that {@code Objects.hash} is given, by the instruction that
   *     stores it into the array
   */
  public static Map<AbstractInsnNode, Called> in(AbstractInsnNode[] code) {
    Map<AbstractInsnNode, Called> found = Map.of();
    for (int i = 0; i < code.length; i++) {
      if (code[i] instanceof MethodInsnNode call
          && call.owner.equals(OWNER)
          && call.getOpcode() == Opcodes.INVOKESTATIC) {
        found = found.isEmpty() ? new HashMap<>() : found;
        add(found, code, i, call);
      }
    }
    return found;
  }

  private static void add(
      Map<AbstractInsnNode, Called> found, AbstractInsnNode[] code, int i, MethodInsnNode call) {
    switch (call.name + call.desc) {
      case "equals(Ljava/lang/Object;Ljava/lang/Object;)Z" -> put(found, code, i, "equals", EQUALS);
      case "hashCode(Ljava/lang/Object;)I" -> put(found, code, i, "hashCode", HASH);
      case "hash([Ljava/lang/Object;)I" -> {
        for (int k = i - 1; k >= 0 && !endsArguments(code[k]); k--) {
          if (code[k].getOpcode() == Opcodes.AASTORE) {
            put(found, code, k, "hashCode", HASH);
          }
        }
      }
      default -> {}
    }
  }

  /** Whether an instruction makes the array, or what stands before it may not lead to the call. */
  private static boolean endsArguments(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.ANEWARRAY || insn instanceof JumpInsnNode;
  }

  private static void put(
      Map<AbstractInsnNode, Called> found,
      AbstractInsnNode[] code,
      int i,
      String name,
      String descriptor) {
    String type = loaded(code, i);
    if (type != null && type.startsWith("java/util/")) {
      found.put(code[i], new Called(type, name, descriptor));
    }
  }

  /** The type of what was loaded right before an instruction; null where that is not known. */
  private static String loaded(AbstractInsnNode[] code, int i) {
    int before = i - 1;
    while (before >= 0 && code[before].getOpcode() < 0) {
      before--; // labels, lines, frames
    }
    if (before < 0) {
      return null;
    }
    Type type =
        switch (code[before].getOpcode()) {
          case Opcodes.GETFIELD, Opcodes.GETSTATIC ->
              Type.getType(((FieldInsnNode) code[before]).desc);
          case Opcodes.CHECKCAST -> Type.getObjectType(((TypeInsnNode) code[before]).desc);
          case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKEINTERFACE, Opcodes.INVOKESTATIC ->
              Type.getReturnType(((MethodInsnNode) code[before]).desc);
          default -> Type.VOID_TYPE;
        };
    return type.getSort() == Type.OBJECT ? type.getInternalName() : null;
  }
}
