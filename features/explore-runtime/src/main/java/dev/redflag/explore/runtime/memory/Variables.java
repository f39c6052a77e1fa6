package dev.redflag.explore.runtime.memory;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.handle.HandleTarget;
import dev.redflag.runtime.handle.HandleTargets;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.site.ClassRecords;
import dev.redflag.runtime.site.FieldRecord;
import dev.redflag.runtime.site.StaticOffsets;
import java.lang.reflect.Array;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the variable that an instruction is about to access. A result of null means that it is not
 * known, or that the instruction will throw.
 */
public final class Variables {
  private static final String ATOMIC = "java.util.concurrent.atomic.Atomic";

  static final Class<?> ATOMIC_BOOLEAN = Memory.jdkClass(ATOMIC + "Boolean");

  /** By class, the offsets of the fields that have been asked for. One thread uses it at a time. */
  private static final ClassValue<Map<String, Long>> OFFSETS =
      new ClassValue<>() {
        @Override
        protected Map<String, Long> computeValue(Class<?> type) {
          return new HashMap<>();
        }
      };

  private Variables() {}

  /**
   * Returns a field.
   *
   * @param holder the object, or for a static field the class that the instruction names
   * @param access the point of the instruction
   */
  public static @Nullable Variable ofField(Object holder, Point access, char type) {
    int length = access.subject.length() - access.method.length() - 1;
    Class<?> owner = holder instanceof Class<?> named ? named : holder.getClass();
    while (owner != null
        && !(owner.getName().length() == length && access.subject.startsWith(owner.getName()))) {
      owner = owner.getSuperclass();
    }
    return owner == null
        ? null
        : field(holder instanceof Class ? owner : holder, owner, access.method, type);
  }

  private static @Nullable Variable field(Object base, Class<?> owner, String name, char type) {
    boolean isStatic = base instanceof Class;
    return (isStatic && Memory.U.shouldBeInitialized(owner))
        ? null
        : new Variable(base, offsetOf(owner, name, isStatic), type);
  }

  private static long offsetOf(Class<?> owner, String name, boolean isStatic) {
    Map<String, Long> known = OFFSETS.get(owner);
    Long offset = known.get(name);
    if (offset == null) {
      if (!ClassRecords.declares(owner, name)) {
        throw new NoSuchFieldError(name);
      }
      offset = isStatic ? StaticOffsets.of(owner, name) : Memory.offset(owner, name);
      known.put(name, offset);
    }
    return offset;
  }

  /** Returns an element of an array. */
  public static @Nullable Variable ofElement(@Nullable Object array, long index) {
    if (array == null
        || !array.getClass().isArray()
        || index < 0
        || index >= Array.getLength(array)) {
      return null;
    }
    Class<?> type = array.getClass();
    long offset = HandleTargets.firstOffset(array) + index * Memory.U.arrayIndexScale(type);
    return new Variable(array, offset, typeOf(type.getName().charAt(1)));
  }

  /**
   * Returns the variable of a call.
   *
   * @param receiver a {@code VarHandle}, {@code Unsafe}, or an instance of an atomic class
   * @param target the object or the array among the arguments
   * @param index the index or the offset among the arguments
   * @param mode the {@link AccessModes} of the method
   */
  public static @Nullable Variable ofCall(
      Object receiver, @Nullable Object target, long index, int mode) {
    Class<?> type = receiver.getClass();
    while (type != null && !type.getName().startsWith(ATOMIC)) {
      type = type.getSuperclass();
    }
    if (type == null) {
      return ofHandle(receiver, target, index, mode);
    } else if (type.getName().contains("Updater")) {
      return type == receiver.getClass()
          ? ofHandle(receiver, target, HandleTargets.offsetOf(receiver), mode)
          : null;
    } else if (type.getName().endsWith("Array")) {
      Variable element =
          ofElement(Memory.U.getReference(receiver, offsetOf(type, "array", false)), index);
      return element == null
          ? null
          : new Variable(element.base(), element.offset(), element.type(), receiver, (int) index);
    }
    char kind =
        type.getName().endsWith("Reference") ? 'L' : (type.getName().endsWith("Long") ? 'J' : 'I');
    return new Variable(receiver, offsetOf(type, "value", false), kind, receiver, -1);
  }

  private static @Nullable Variable ofHandle(
      Object handle, @Nullable Object target, long index, int mode) {
    HandleTarget place = HandleTargets.of(handle, target, index);
    if (place.kind == HandleTarget.Kind.ELEMENT) {
      return ofElement(target, index);
    } else if (place.kind == HandleTarget.Kind.OFFSET && target != null) {
      int width = mode >>> AccessModes.WIDTH_SHIFT;
      boolean whole = width == 0 || width == Memory.U.arrayIndexScale(target.getClass());
      return whole ? ofElement(target, HandleTargets.indexOf(target, index)) : null;
    }
    Class<?> owner = place.owner();
    FieldRecord field = owner == null ? null : place.field.field;
    if (owner == null || field == null || field.isFinal()) {
      return null;
    }
    String name = field.name();
    char type = typeOf(field.descriptor().charAt(0));
    if (place.kind == HandleTarget.Kind.STATIC) {
      return field(owner, owner, name, type);
    }
    return (target != null && owner.isInstance(target)) ? field(target, owner, name, type) : null;
  }

  /** Returns the {@link Variable#type} for the first character of a descriptor. */
  private static char typeOf(char descriptor) {
    return descriptor == '[' ? 'L' : descriptor;
  }
}
