package dev.redflag.instrument.optimize;

import dev.redflag.happensbefore.JdkFact;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Calls by which an object of the JDK that a method makes does not leave that: they hand its
 * reference to no code of the program and keep it nowhere, and what they return is neither the
 * object nor leads to it, or is followed in its place.
 */
public final class LocalCalls {

  private LocalCalls() {}

  /** Whether an instruction calls one of {@link JdkFact#READS_ARRAY} with such an array. */
  public static boolean onlyReadsArray(AbstractInsnNode insn) {
    if (!(insn instanceof MethodInsnNode call)
        || call.desc.indexOf('[') < 0
        || !JdkFact.READS_ARRAY.holdsFor(call.owner + "." + call.name)) {
      return false;
    }
    Type[] arguments = Type.getArgumentTypes(call.desc);
    return arguments.length > 0 && arguments[arguments.length - 1].getSort() == Type.ARRAY;
  }

  /** Whether it calls a method that returns an array which nobody else has seen. */
  static boolean returnsNewArray(AbstractInsnNode insn) {
    return insn instanceof MethodInsnNode call
        && call.owner.equals("java/lang/String")
        && (call.name.equals("toCharArray") || call.name.equals("split"));
  }

  /** Whether objects of a class are followed. */
  static boolean isFollowed(String internalName) {
    return JdkFact.FOLLOWED.holdsFor(internalName);
  }

  /** Whether a call of that name and receiver keeps none of its receiver, if that is followed. */
  static boolean keepsNothing(MethodInsnNode call) {
    return JdkFact.KEEPS_NO_RECEIVER.holdsFor(call.name)
        && (call.owner.startsWith("java/util/") || call.owner.startsWith("java/lang/"))
        && !(call.name.equals("addAll") && JdkFact.MAY_BE_DEQUE.holdsFor(call.owner));
  }

  /**
   * Whether a call makes an object that is followed. An {@code ArrayDeque} gives {@code forEach} of
   * the collection that it is to hold, which may be the program's, a function that leads to itself;
   * so does its {@code addAll}.
   */
  static boolean makes(MethodInsnNode call) {
    return call.name.equals("<init>")
        && isFollowed(call.owner)
        && !(call.owner.equals("java/util/ArrayDeque")
            && call.desc.equals("(Ljava/util/Collection;)V"));
  }

  /** Whether what such a call returns may be its receiver, or lead to it. */
  static boolean returnsReceiver(MethodInsnNode call) {
    Type returned = Type.getReturnType(call.desc);
    return returned.getSort() == Type.OBJECT
        && !returned.getInternalName().equals("java/lang/Object")
        && !returned.getInternalName().equals("java/lang/String");
  }
}
