package dev.redflag.explore.runtime.memory;

import java.util.Set;

/**
 * The objects on which the JDK can work without synchronizing, and without accessing a variable of
 * the program: values, unsynchronized collections that wrap nothing, and the program's own objects.
 */
public final class PlainObjects {
  private static final Set<String> CLASSES =
      Set.of(
          "java.lang.Object",
          "java.lang.Record",
          "java.lang.Enum",
          "java.lang.Class",
          "java.lang.String",
          "java.lang.StringBuilder",
          "java.lang.Math",
          "java.lang.Boolean",
          "java.lang.Character",
          "java.lang.Byte",
          "java.lang.Short",
          "java.lang.Integer",
          "java.lang.Long",
          "java.lang.Float",
          "java.lang.Double",
          "java.lang.ThreadLocal",
          "java.math.BigDecimal",
          "java.math.BigInteger",
          "java.time.Duration",
          "java.time.Instant",
          "java.util.Objects",
          "java.util.Optional",
          "java.util.List",
          "java.util.Set",
          "java.util.Map",
          "java.util.ImmutableCollections",
          "java.util.ArrayList",
          "java.util.LinkedList",
          "java.util.ArrayDeque",
          "java.util.PriorityQueue",
          "java.util.HashMap",
          "java.util.LinkedHashMap",
          "java.util.TreeMap",
          "java.util.EnumMap",
          "java.util.HashSet",
          "java.util.LinkedHashSet",
          "java.util.TreeSet",
          "java.util.concurrent.ThreadLocalRandom");

  /**
   * The superclasses whose code only calls the subclass. Their nested classes can wrap anything.
   */
  private static final Set<String> SKELETONS =
      Set.of(
          "java.lang.Number",
          "java.util.AbstractCollection",
          "java.util.AbstractQueue",
          "java.util.AbstractList",
          "java.util.AbstractSet",
          "java.util.AbstractMap");

  private PlainObjects() {}

  /** Returns true if a JDK class, given by its binary name, uses nothing but its operands. */
  public static boolean isPlainClass(String name) {
    int nested = name.indexOf('$');
    return CLASSES.contains(nested < 0 ? name : name.substring(0, nested));
  }

  /** Returns true if all code of an object has hooks, or is that of a plain class. */
  public static boolean isPlain(Object object) {
    Class<?> type = object.getClass();
    while (!type.isArray() && !isOfJdk(type) && type.getSuperclass() != null) {
      type = type.getSuperclass();
    }
    return isPlainClass(type.getName()) || SKELETONS.contains(type.getName());
  }

  private static boolean isOfJdk(Class<?> type) {
    String module = type.getModule().getName();
    return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
  }
}
