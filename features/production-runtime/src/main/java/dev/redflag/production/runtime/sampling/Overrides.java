package dev.redflag.production.runtime.sampling;

import dev.redflag.runtime.jdk.objects.effects.ClassHierarchy;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds the methods of the JDK that a class of the program overrides, and loads no class. */
@NullMarked
public final class Overrides {
  private Overrides() {}

  /**
   * Returns the JDK's methods that a class replaces with its own, or with a default method of the
   * program. Only the classes that implement an interface answer for it.
   */
  public static Method[] of(Class<?> type) {
    List<Method> overridden = new ArrayList<>();
    if (!type.isInterface()) {
      collect(type, type, new HashSet<>(), overridden);
    }
    return overridden.toArray(new Method[0]);
  }

  private static void collect(Class<?> type, Class<?> above, Set<Class<?>> seen, List<Method> to) {
    if (!seen.add(above)) {
      return;
    }
    if (ClassHierarchy.isJdk(above)) {
      for (Method method : above.getDeclaredMethods()) {
        if ((method.getModifiers() & (Modifier.STATIC | Modifier.PRIVATE)) == 0
            && isOverridden(type, method)) {
          to.add(method);
        }
      }
    }
    for (Class<?> implemented : above.getInterfaces()) {
      collect(type, implemented, seen, to);
    }
    if (above.getSuperclass() != null) {
      collect(type, above.getSuperclass(), seen, to);
    }
  }

  private static boolean isOverridden(Class<?> type, Method method) {
    String descriptor =
        "("
            .concat(ClassHierarchy.parameters(method))
            .concat(")")
            .concat(method.getReturnType().descriptorString());
    ResolvedMember found = ResolvedMember.method(type, method.getName(), descriptor);
    Class<?> declaring = found == null ? type : found.declaringClass();
    return declaring == type || (declaring.isInterface() && !ClassHierarchy.isJdk(declaring));
  }
}
