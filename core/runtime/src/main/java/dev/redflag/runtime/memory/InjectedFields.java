package dev.redflag.runtime.memory;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields that Redflag may have injected into a class. They are hidden from reflection, so
 * the JVM resolves them by name and type. That loads no class, and throws no {@code InternalError}
 * (see {@link DeclaredFields}).
 */
@NullMarked
public final class InjectedFields {
  private static final MethodHandles.Lookup TRUSTED = DeclaredFields.trustedLookup();

  // The offsets of the field in which a VarHandle keeps its field's offset. Finding them also
  // initializes the JDK's classes that a lookup needs, so that no hook has to.
  private static final long OF_LONG = offsetInHandle("word", long.class);
  private static final long OF_BOOLEAN = offsetInHandle("flag", boolean.class);
  private static final long OF_REFERENCE = offsetInHandle("reference", Object.class);

  static {
    inheritedOffset(Sample.class, "absent", long.class);
  }

  private InjectedFields() {}

  @SuppressWarnings("unused") // The fields are looked up by name.
  private static final class Sample {
    long word;
    boolean flag;
    @Nullable Object reference;
  }

  /**
   * Returns the offset of a field that a class itself declares, or {@link DeclaredFields#NONE}.
   *
   * @param type {@code long}, {@code boolean} or {@code Object}
   */
  public static long offset(Class<?> c, String name, Class<?> type) {
    long offset = inheritedOffset(c, name, type);
    Class<?> parent = c.getSuperclass();
    boolean mayBeInherited = offset >= 0 && parent != null && parent != Object.class;
    return mayBeInherited && inheritedOffset(parent, name, type) == offset
        ? DeclaredFields.NONE
        : offset;
  }

  /**
   * Returns the offset of a field that a class declares or inherits, or {@link
   * DeclaredFields#NONE}.
   *
   * @param type {@code long}, {@code boolean} or {@code Object}
   */
  public static long inheritedOffset(Class<?> c, String name, Class<?> type) {
    VarHandle handle = c.isArray() ? null : find(c, name, type);
    if (handle == null) {
      return DeclaredFields.NONE;
    }
    return Memory.U.getLong(
        handle, type == long.class ? OF_LONG : (type == boolean.class ? OF_BOOLEAN : OF_REFERENCE));
  }

  private static @Nullable VarHandle find(Class<?> c, String name, Class<?> type) {
    try {
      return TRUSTED.findVarHandle(c, name, type);
    } catch (ReflectiveOperationException missing) {
      return null;
    }
  }

  private static long offsetInHandle(String sample, Class<?> type) {
    VarHandle handle = find(Sample.class, sample, type);
    long offset =
        handle == null ? -1 : DeclaredFields.inheritedOffset(handle.getClass(), "fieldOffset");
    if (offset < 0) {
      throw new NoSuchFieldError("VarHandle.fieldOffset");
    }
    return offset;
  }
}
