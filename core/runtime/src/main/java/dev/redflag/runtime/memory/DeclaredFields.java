package dev.redflag.runtime.memory;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds fields that a class may lack, by reflection.
 *
 * <p>{@code Unsafe.objectFieldOffset(Class, String)} must never be asked for such a field. It
 * answers with an {@code InternalError}, and HotSpot clears a thread's scoped values whenever it
 * throws a {@code VirtualMachineError}.
 *
 * <p>Reflection loads the types of all fields of a class, so it suits the JDK's classes. {@link
 * InjectedFields} and the class records answer for the program's classes.
 */
@NullMarked
public final class DeclaredFields {
  /** The offset of a missing field. */
  public static final long NONE = -1;

  private DeclaredFields() {}

  /** Returns true if a class itself declares a field of that name. */
  public static boolean has(Class<?> c, String name) {
    for (Field field : c.getDeclaredFields()) {
      if (field.getName().equals(name)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the offset of an instance field that a class itself declares, or {@link #NONE}. */
  public static long offset(Class<?> c, String name) {
    return has(c, name) ? Memory.offset(c, name) : NONE;
  }

  /**
   * Returns the offset of an instance field that a class declares or inherits, or {@link #NONE}.
   */
  public static long inheritedOffset(Class<?> from, String name) {
    for (Class<?> c = from; c != null; c = c.getSuperclass()) {
      if (has(c, name)) {
        return Memory.offset(c, name);
      }
    }
    return NONE;
  }

  /** Returns the JDK's own lookup, which has access to every member. */
  public static MethodHandles.Lookup trustedLookup() {
    return (MethodHandles.Lookup) staticValue(MethodHandles.Lookup.class, "IMPL_LOOKUP");
  }

  /** Initializes a class, and returns the object in a static field that it must have. */
  public static Object staticValue(Class<?> c, String name) {
    try {
      Field field = c.getDeclaredField(name);
      Memory.U.ensureClassInitialized(c);
      return Memory.U.getReference(
          Memory.U.staticFieldBase(field), Memory.U.staticFieldOffset(field));
    } catch (NoSuchFieldException e) {
      throw new NoSuchFieldError(name);
    }
  }

  /** Returns the class with a binary name among a class and its superclasses. */
  public static @Nullable Class<?> ownerNamed(Class<?> from, String name) {
    Class<?> c = from;
    while (c != null && !c.getName().equals(name)) {
      c = c.getSuperclass();
    }
    return c;
  }
}
