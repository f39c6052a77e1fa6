package dev.redflag.runtime.jdk.objects.effects;

import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.jdk.objects.StateClass;
import dev.redflag.runtime.jdk.objects.StateTable;
import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import java.lang.reflect.Method;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds table rows, methods and fields in a class and its superclasses, by reflection. */
@NullMarked
public final class ClassHierarchy {
  private static final ClassLoader PLATFORM = ClassLoader.getPlatformClassLoader();

  private ClassHierarchy() {}

  /** Returns true if the boot loader or the platform loader defined the class. */
  @SuppressWarnings("ReferenceEquality") // a loader's equals method is program code
  public static boolean isJdk(Class<?> c) {
    ClassLoader loader = c.getClassLoader();
    return loader == null || loader == PLATFORM;
  }

  /** Returns the row of the class, or of its nearest superclass that has one. */
  public static @Nullable StateClass rowOf(Class<?> c) {
    for (Class<?> k = c; k != null; k = k.getSuperclass()) {
      if (isJdk(k)) {
        StateClass row = StateTable.row(k.getName());
        if (row != null) {
          return row;
        }
      }
    }
    return null;
  }

  /** Returns the class at which a {@code super} call on an instance of {@code c} starts. */
  public static Class<?> namedAt(Class<?> c, int site) {
    Site call = Sites.site(site);
    if (call == null) {
      throw new IllegalStateException("no site with number " + site);
    }
    String name = call.fieldOwner().replace('/', '.');
    Class<?> jdk = null;
    for (Class<?> k = c; k != null; k = k.getSuperclass()) {
      if (k.getName().equals(name)) {
        return k;
      }
      if (jdk == null && isJdk(k)) {
        jdk = k;
      }
    }
    // The site names an interface: of the JDK, as in Collection.super.removeIf, or of the program.
    return jdk != null && name.startsWith("java.") ? jdk : c;
  }

  /** Returns true if the class itself declares the method, or if it cannot be inspected. */
  static boolean mayDeclare(Class<?> c, StateTable.Method method) {
    try {
      return declared(c, method) != null;
    } catch (Throwable unknown) {
      return true; // a false negative is better than a false positive
    }
  }

  /** Returns the method as the class itself declares it. A bridge method is the last choice. */
  public static @Nullable Method declared(Class<?> c, StateTable.Method method) {
    Method bridge = null;
    for (Method m : methodsOf(c)) {
      if (m.getName().equals(method.declaredName()) && parameters(m).equals(method.parameters())) {
        if (!m.isBridge()) {
          return m;
        }
        bridge = m;
      }
    }
    return bridge;
  }

  /** Returns the methods that a class itself declares. */
  static Method[] methodsOf(Class<?> c) {
    Detector detector = Detectors.installed();
    return (detector == null || isJdk(c)) ? c.getDeclaredMethods() : detector.methodsOf(c);
  }

  /** Returns the parameter part of a method's descriptor, without parentheses. */
  public static String parameters(Method m) {
    StringBuilder text = new StringBuilder();
    for (Class<?> p : m.getParameterTypes()) {
      text.append(p.descriptorString());
    }
    return text.toString();
  }

  /** Returns the nearest JDK class in the hierarchy that declares {@code equals}. */
  static @Nullable Class<?> declaringEquals(Class<?> c) {
    for (Class<?> k = c; k != null; k = k.getSuperclass()) {
      try {
        if (isJdk(k)) {
          return k.getDeclaredMethod("equals", Object.class).getDeclaringClass();
        }
      } catch (NoSuchMethodException notHere) {
        // A superclass may declare it.
      }
    }
    return null;
  }

  /** Returns the offset of an {@code int} field that a JDK class in the hierarchy has, or -1. */
  static long intFieldOffset(Class<?> from, String field) {
    for (Class<?> c = from; c != null; c = c.getSuperclass()) {
      try {
        if (isJdk(c) && c.getDeclaredField(field).getType() == int.class) {
          return Memory.U.objectFieldOffset(c, field);
        }
      } catch (NoSuchFieldException notHere) {
        // A superclass may declare it.
      }
    }
    return -1;
  }

  /**
   * Returns the offset of a field that a row names. The search starts at the class of the row, so
   * that a subclass cannot hide the field.
   */
  static long fieldOffset(Class<?> from, StateClass row, String field) {
    for (Class<?> c = DeclaredFields.ownerNamed(from, row.name());
        c != null;
        c = c.getSuperclass()) {
      if (ClassRecords.declares(c, field)) {
        return Memory.offset(c, field);
      }
    }
    throw new IllegalStateException("no field " + field + " in " + row.name());
  }
}
