package dev.redflag.runtime.jdk.objects.maps;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.Set;

/**
 * Which keys of maps are told apart: those that are compared by code of the JDK that calls no
 * other, those of classes that leave {@code equals} and {@code hashCode} as {@code Object} has
 * them, and those of the program that compare nothing but fields, as records do, which hold such
 * objects. An object of any other class is taken to equal none of them.
 */
final class MapKeys {
  private static final Set<String> VALUES =
      Set.of(
          "java.lang.String",
          "java.lang.Integer",
          "java.lang.Long",
          "java.lang.Short",
          "java.lang.Byte",
          "java.lang.Character",
          "java.lang.Boolean",
          "java.lang.Float",
          "java.lang.Double",
          "java.math.BigInteger",
          "java.math.BigDecimal",
          "java.util.UUID",
          "java.time.Duration",
          "java.time.Instant",
          "java.time.LocalDate",
          "java.time.LocalDateTime",
          "java.time.LocalTime",
          "java.time.Year",
          "java.time.YearMonth");

  /** Of these, those whose order calls objects equal that are not. */
  private static final String LOOSE = "java.math.BigDecimal";

  /** In place of fields: objects of a class are compared by code of the program. */
  private static final long[] BY_CODE = {};

  /** How deep keys lie in keys that are looked at. */
  private static final int MOST_DEEP = 4;

  private MapKeys() {}

  /** Whether a key is told from all that it does not equal. */
  static boolean areTold(Object key) {
    return areTold(key, 0);
  }

  private static boolean areTold(Object key, int depth) {
    if (key == null
        || key instanceof String
        || key instanceof Integer
        || key instanceof Long
        || key instanceof Enum<?>) {
      return true;
    }
    Class<?> c = key.getClass();
    KeyClass keys = KeyClass.of(c);
    return keys.isDistinguishable(c) || depth < MOST_DEEP && areFieldsTold(key, keys, depth);
  }

  private static boolean areFieldsTold(Object key, KeyClass keys, int depth) {
    long[] fields = keys.comparedFields(key.getClass());
    for (long field : fields) {
      if (!areTold(Memory.U.getReference(key, field), depth + 1)) {
        return false;
      }
    }
    return fields != BY_CODE;
  }

  /** Whether a key that is told is compared by code of the program, which reads fields alone. */
  static boolean areOfFields(Object key) {
    return key != null
        && !(key instanceof Enum<?>)
        && key.getClass().getClassLoader() != null
        && KeyClass.of(key.getClass()).comparedFields(key.getClass()) != BY_CODE;
  }

  /**
   * The fields that refer to objects, of those that keys of a class are compared by; {@link
   * #BY_CODE} where they are not compared by fields alone.
   */
  static long[] fieldsOf(Class<?> c) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      Class<?> declaring = c.getMethod("equals", Object.class).getDeclaringClass();
      String[] names =
          c.getMethod("hashCode").getDeclaringClass() == declaring
              ? ClassRecords.compared(declaring)
              : null;
      if (names == null) {
        return BY_CODE;
      }
      long[] offsets = new long[names.length];
      for (int i = 0; i < names.length; i++) {
        offsets[i] = Memory.U.objectFieldOffset(declaring, names[i]);
      }
      return offsets;
    } catch (Throwable unknown) {
      return BY_CODE; // a class that cannot be looked at: its keys are not told apart
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Whether objects of a class are: found once a class. */
  static boolean areTold(Class<?> c) {
    return areValues(c) || areIdentities(c);
  }

  private static boolean areValues(Class<?> c) {
    return c.getClassLoader() == null && VALUES.contains(c.getName());
  }

  private static boolean areIdentities(Class<?> c) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return c.getMethod("equals", Object.class).getDeclaringClass() == Object.class
          && c.getMethod("hashCode").getDeclaringClass() == Object.class;
    } catch (Throwable unknown) {
      return false; // a class that cannot be looked at: its keys are not told apart
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Whether two keys of one hash are equal, of which the first is told. */
  static boolean areEqual(Object key, Object other) {
    return key == other
        || key != null
            && other != null
            && key.getClass() == other.getClass()
            && key.getClass().getClassLoader() == null
            && key.equals(other);
  }

  /** Whether a key has a natural order that calls no other equal, by code of the JDK. */
  static boolean areOrdered(Object key) {
    return key instanceof String
        || key instanceof Integer
        || key instanceof Long
        || key instanceof Enum<?>
        || key != null && areValues(key.getClass()) && !key.getClass().getName().equals(LOOSE);
  }

  /** Whether two keys can be compared, of which the first has an order. */
  static boolean areOfOneOrder(Object key, Object other) {
    return key instanceof Enum<?> e
        ? other instanceof Enum<?> f && e.getDeclaringClass() == f.getDeclaringClass()
        : other != null && key.getClass() == other.getClass();
  }

  /** Compares them. */
  @SuppressWarnings({"unchecked", "rawtypes"})
  static int compare(Object key, Object other) {
    return Integer.signum(((Comparable) key).compareTo(other));
  }
}
