package programs.model;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/** Copied into {@code java.base} by a test, which has {@code Unsafe} call it. */
public final class StaticRefusal {
  private StaticRefusal() {}

  /** Throws for a static field, as {@code Unsafe.objectFieldOffset} does since JDK 26. */
  public static void check(Class<?> type, String name) {
    boolean ofJdk = type.getClassLoader() == null && !type.getName().startsWith("dev.redflag.");
    if (ofJdk) {
      return; // reflection does not work yet when the JDK's first classes ask
    }
    for (Field field : type.getDeclaredFields()) {
      if (field.getName().equals(name) && Modifier.isStatic(field.getModifiers())) {
        throw new InternalError(name);
      }
    }
  }
}
