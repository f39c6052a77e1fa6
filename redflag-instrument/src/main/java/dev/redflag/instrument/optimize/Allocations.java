package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.MethodFacts;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Finds the instructions that leave a new array or JDK object on top of the stack. The runtime
 * records no access to such an object until its thread's next release.
 */
@NullMarked
final class Allocations {
  private Allocations() {}

  /**
   * Returns the allocations of a method.
   *
   * @param local allocations whose objects do not escape. A hook would keep the JIT compiler from
   *     removing them.
   */
  static Set<AbstractInsnNode> of(MethodFacts facts, Set<AbstractInsnNode> local) {
    if (facts.isInitializer()) {
      return Set.of(); // It runs once, and its tables make it large already.
    }
    Set<AbstractInsnNode> found = new HashSet<>();
    for (AbstractInsnNode insn : facts.original) {
      AbstractInsnNode last = completion(insn);
      if (last != null && !local.contains(insn) && !facts.barred.contains(last)) {
        found.add(last);
      }
    }
    return found;
  }

  /** Returns the instruction after which the object is complete, if this one allocates it. */
  private static @Nullable AbstractInsnNode completion(AbstractInsnNode insn) {
    return switch (insn.getOpcode()) {
      case Opcodes.NEWARRAY, Opcodes.ANEWARRAY -> insn;
      case Opcodes.NEW -> constructorCall((TypeInsnNode) insn);
      case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKESTATIC ->
          returnsNewArray((MethodInsnNode) insn) ? insn : null;
      default -> null;
    };
  }

  private static boolean returnsNewArray(MethodInsnNode call) {
    boolean returnsArray = call.desc.charAt(call.desc.indexOf(')') + 1) == '[';
    return switch (call.owner) {
      case "java/lang/String" -> returnsArray;
      case "java/util/Arrays" -> returnsArray && call.name.startsWith("copyOf");
      default -> call.owner.startsWith("[") && call.name.equals("clone");
    };
  }

  /**
   * Matches {@code new, dup, invokespecial}, with at most a capacity in between. In any other
   * sequence it is not certain that the object is on the stack after its constructor.
   */
  private static @Nullable AbstractInsnNode constructorCall(TypeInsnNode allocation) {
    AbstractInsnNode next = allocation.getNext();
    if (!LocalCalls.isFollowed(allocation.desc) || next.getOpcode() != Opcodes.DUP) {
      return null;
    }
    next = next.getNext();
    String descriptor = "()V";
    if (pushesInt(next.getOpcode())) {
      next = next.getNext();
      descriptor = "(I)V";
    }
    return next instanceof MethodInsnNode call
            && call.name.equals("<init>")
            && call.desc.equals(descriptor)
        ? call
        : null;
  }

  private static boolean pushesInt(int opcode) {
    return (opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ICONST_5)
        || opcode == Opcodes.BIPUSH
        || opcode == Opcodes.SIPUSH
        || opcode == Opcodes.ILOAD;
  }
}
