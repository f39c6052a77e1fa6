package dev.redflag.instrument.optimize;

import java.util.Set;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Calls by which an object of the JDK that a method makes does not leave that: they hand its
 * reference to no code of the program and keep it nowhere, and what they return is neither the
 * object nor leads to it, or is followed in its place.
 */
public final class LocalCalls {
  /** Classes whose objects are followed, where they are made by this very name. */
  private static final Set<String> CLASSES =
      Set.of(
          "java/lang/StringBuilder",
          "java/util/ArrayDeque",
          "java/util/ArrayList",
          "java/util/BitSet",
          "java/util/HashMap",
          "java/util/HashSet",
          "java/util/IdentityHashMap",
          "java/util/LinkedHashMap",
          "java/util/LinkedHashSet",
          "java/util/LinkedList",
          "java/util/PriorityQueue",
          "java/util/TreeMap",
          "java/util/TreeSet");

  /** Methods of these classes, of their iterators, and of their sets of keys and values. */
  private static final Set<String> METHODS =
      Set.of(
          ("add addAll addFirst addLast append appendCodePoint capacity cardinality charAt clear"
                  + " codePointAt compute computeIfAbsent computeIfPresent contains containsAll"
                  + " containsKey containsValue delete deleteCharAt element ensureCapacity"
                  + " firstKey flip forEach get getFirst getLast getOrDefault hasNext indexOf insert"
                  + " isEmpty iterator keySet lastIndexOf lastKey length merge next nextClearBit"
                  + " nextSetBit offer offerFirst offerLast peek peekFirst peekLast poll pollFirst"
                  + " pollLast pop push put putAll putIfAbsent remove removeAll removeFirst removeIf"
                  + " removeLast replace reverse set setCharAt setLength size substring"
                  + " toArray toString trimToSize values")
              .split(" "));

  /** Types as which an {@code ArrayDeque} may be asked to add all of a collection. */
  private static final Set<String> OF_DEQUES =
      Set.of(
          "java/util/ArrayDeque",
          "java/util/Deque",
          "java/util/Queue",
          "java/util/Collection",
          "java/util/AbstractCollection");

  /** Methods that read an array which is their last argument, and hand it to nofacts. */
  private static final Set<String> READERS =
      Set.of(
          "java/lang/String.<init>",
          "java/lang/String.format",
          "java/lang/String.formatted",
          "java/lang/String.join",
          "java/lang/String.valueOf",
          "java/util/Arrays.hashCode",
          "java/util/Arrays.toString",
          "java/util/List.of",
          "java/util/Objects.hash",
          "java/util/Set.of");

  private LocalCalls() {}

  /** Whether an instruction calls one of {@link #READERS} with such an array. */
  public static boolean onlyReadsArray(AbstractInsnNode insn) {
    if (!(insn instanceof MethodInsnNode call)
        || call.desc.indexOf('[') < 0
        || !READERS.contains(call.owner + "." + call.name)) {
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

  /** The internal names of the classes whose objects are followed. */
  static Set<String> classes() {
    return CLASSES;
  }

  /** The names of the methods that keep nothing of their receiver. */
  static Set<String> methods() {
    return METHODS;
  }

  /** Whether objects of a class are followed. */
  static boolean isFollowed(String internalName) {
    return CLASSES.contains(internalName);
  }

  /** Whether a call of that name and receiver keeps none of its receiver, if that is followed. */
  static boolean keepsNothing(MethodInsnNode call) {
    return METHODS.contains(call.name)
        && (call.owner.startsWith("java/util/") || call.owner.startsWith("java/lang/"))
        && !(call.name.equals("addAll") && OF_DEQUES.contains(call.owner));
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
