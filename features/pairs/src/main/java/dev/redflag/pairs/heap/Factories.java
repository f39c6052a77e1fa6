package dev.redflag.pairs.heap;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Recognizes methods such as {@code newList()} that only create an empty JDK collection. Each call
 * of one is an allocation site of its own.
 */
@NullMarked
final class Factories {
  private Factories() {}

  /** Returns the class that a factory method instantiates, or null for any other method. */
  static @Nullable String createdClass(MethodNode method) {
    AbstractInsnNode[] code = method.instructions.toArray();
    int last = code.length - 1;
    if (code.length < 4
        || !(code[0] instanceof TypeInsnNode created)
        || created.getOpcode() != Opcodes.NEW
        || !created.desc.startsWith("java/util/")
        || code[1].getOpcode() != Opcodes.DUP
        || !(code[last - 1] instanceof MethodInsnNode constructor)
        || !constructor.name.equals("<init>")
        || code[last].getOpcode() != Opcodes.ARETURN
        || Type.getArgumentTypes(constructor.desc).length != code.length - 4) {
      return null;
    }
    for (int i = 2; i < last - 1; i++) {
      int opcode = code[i].getOpcode();
      boolean number =
          (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.SIPUSH) || opcode == Opcodes.ILOAD;
      if (!number) {
        return null;
      }
    }
    return created.desc;
  }
}
