package dev.redflag.instrument.roles;

import dev.redflag.runtime.thread.Prefixes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Recognizes the methods that only store their arguments or constants in their own object or class.
 * They may check and log the values, and call other such methods, as Kotlin's accessors do.
 *
 * @param methods returns the code that a call runs, if it is known
 */
record PlainSetters(Function<MethodInsnNode, @Nullable MethodNode> methods) {
  private static final int MAX_DEPTH = 4;

  private static final Prefixes WITHOUT_STATE =
      Prefixes.of(
          "java/lang/Object",
          "java/lang/String",
          "java/lang/Math",
          "java/lang/Boolean",
          "java/lang/Character",
          "java/lang/Integer",
          "java/lang/Long",
          "java/lang/Float",
          "java/lang/Double",
          "java/util/Objects",
          "java/util/logging/",
          "kotlin/jvm/internal/Intrinsics",
          "org/slf4j/",
          "org/apache/logging/",
          "org/springframework/util/Assert",
          "com/google/common/base/Preconditions");

  boolean contains(String owner, MethodNode method) {
    return isSetter(outermost(owner), method, 0);
  }

  private boolean isSetter(String nest, MethodNode method, int depth) {
    Set<String> read = new HashSet<>();
    Set<String> written = new HashSet<>();
    for (AbstractInsnNode insn : method.instructions) {
      if (insn instanceof FieldInsnNode field) {
        if (insn.getOpcode() == Opcodes.GETSTATIC && !field.desc.startsWith("Ljava/lang/StringB")) {
          read.add(field.name);
        } else if (isStore(insn) && outermost(field.owner).equals(nest)) {
          written.add(field.name);
        } else {
          return false;
        }
      } else if (insn instanceof MethodInsnNode call && !isWithoutState(call)) {
        MethodNode callee =
            (depth < MAX_DEPTH && outermost(call.owner).equals(nest)) ? methods.apply(call) : null;
        if (callee == null || !isSetter(nest, callee, depth + 1)) {
          return false;
        }
        written.add(call.name + call.desc);
      } else if (hasOtherResult(insn)) {
        return false;
      }
    }
    return !written.isEmpty() && written.stream().noneMatch(read::contains);
  }

  static boolean isStore(AbstractInsnNode insn) {
    return insn.getOpcode() == Opcodes.PUTFIELD || insn.getOpcode() == Opcodes.PUTSTATIC;
  }

  private static boolean isWithoutState(MethodInsnNode call) {
    return WITHOUT_STATE.match(call.owner) || call.owner.endsWith("Exception");
  }

  /** A fluent setter returns its receiver. */
  private static boolean hasOtherResult(AbstractInsnNode insn) {
    int opcode = insn.getOpcode();
    if (opcode == Opcodes.ARETURN) {
      return !(insn.getPrevious() instanceof VarInsnNode load && load.var == 0);
    }
    return (opcode >= Opcodes.IRETURN && opcode <= Opcodes.DRETURN)
        || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
  }

  static String outermost(String type) {
    int nested = type.indexOf('$');
    return nested < 0 ? type : type.substring(0, nested);
  }
}
