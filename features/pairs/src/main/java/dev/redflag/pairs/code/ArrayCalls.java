package dev.redflag.pairs.code;

import dev.redflag.happensbefore.JdkFact;
import dev.redflag.instrument.flow.Elements;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Which elements a call of a JDK method may access: all of each array that it is handed. Most only
 * read, and many not even that; so that none is missing, each counts as a read and a write, but for
 * copies and for what goes into arrays of arrays, which read.
 */
public final class ArrayCalls {
  /** All kinds of arrays, as variables. */
  public static final List<String> ALL = Elements.ARRAYS;

  private ArrayCalls() {}

  /** Whether a call may write, or else may read, the elements of the argument at a position. */
  public static boolean mayAccessArgument(
      MethodCode.Call call, Type type, int position, boolean write) {
    if (call.owner().equals("java/lang/System") && call.name().equals("arraycopy")) {
      return position == (write ? 2 : 0);
    }
    boolean onlyReads =
        (call.owner().equals("java/util/Arrays") && JdkFact.WRITES_NO_ARRAY.holdsFor(call.name()))
            || (call.owner().equals("java/lang/String") && !call.name().startsWith("get"));
    return (type.getSort() == Type.ARRAY || JdkFact.TAKES_ARRAY_AS_OBJECT.holdsFor(call.owner()))
        && !(write && onlyReads);
  }

  static boolean mayAccess(MethodCode.Call call) {
    return !arrays(call).isEmpty() || isCopy(call);
  }

  /** Whether it is the copy of an object or array. */
  public static boolean isCopy(MethodCode.Call call) {
    return call.name().equals("clone") && call.descriptor().startsWith("()");
  }

  /** Whether it only reads, whatever lies in the arrays that it is handed too. */
  public static boolean isDeep(MethodCode.Call call) {
    return JdkFact.READS_NESTED_ARRAYS.holdsFor(call.owner() + '.' + call.name());
  }

  /** The kinds of arrays that it may access, as variables. */
  public static Set<String> arrays(MethodCode.Call call) {
    Set<String> arrays = new LinkedHashSet<>();
    if (call.owner().startsWith("[")) {
      if (isCopy(call)) {
        arrays.add(kind(Type.getObjectType(call.owner())));
      }
      return arrays;
    }
    if (isDeep(call)) {
      arrays.addAll(ALL);
      return arrays;
    }
    for (Type argument : Type.getArgumentTypes(call.descriptor())) {
      if (argument.getSort() == Type.ARRAY) {
        arrays.add(kind(argument));
      } else if (argument.getSort() == Type.OBJECT
          && JdkFact.TAKES_ARRAY_AS_OBJECT.holdsFor(call.owner())) {
        arrays.addAll(ALL);
      }
    }
    return arrays;
  }

  private static String kind(Type array) {
    Type element = Type.getType(array.getDescriptor().substring(1));
    return ALL.get(element.getOpcode(Opcodes.IALOAD) - Opcodes.IALOAD);
  }
}
