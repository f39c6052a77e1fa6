package dev.redflag.explore.runtime.memory;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.OwnPackages;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The objects that a path through a final field leads to (JLS 17.5). The volatile fields of the JDK
 * count as final, because the detector does not see its constructors write them.
 */
final class FrozenObjects {
  private static final int MAX_OBJECTS = 256;

  /** By class, the offsets of the reference fields that it declares; negative for a final one. */
  private static final ClassValue<long[]> FIELDS =
      new ClassValue<>() {
        @Override
        protected long[] computeValue(Class<?> type) {
          Field[] fields = type.getDeclaredFields();
          int freezing = Modifier.FINAL | (type.getClassLoader() == null ? Modifier.VOLATILE : 0);
          long[] offsets = new long[fields.length];
          int count = 0;
          for (Field field : fields) {
            if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
              long offset = Memory.U.objectFieldOffset(field);
              offsets[count++] = (field.getModifiers() & freezing) == 0 ? offset : -offset;
            }
          }
          return Arrays.copyOf(offsets, count);
        }
      };

  private final List<Object> frozen = new ArrayList<>();
  private final List<Object> others = new ArrayList<>();
  private boolean complete = true;

  FrozenObjects(Object root, boolean isBehindFinal) {
    add(root, isBehindFinal);
    try {
      for (int i = 0; complete && i < others.size(); i++) {
        expand(others.get(i), false);
      }
      for (int i = 0; complete && i < frozen.size(); i++) {
        expand(frozen.get(i), true);
      }
    } catch (LinkageError missingFieldType) {
      complete = false;
    }
  }

  /** Returns false if the search has given up, so that any object may be frozen. */
  boolean isComplete() {
    return complete;
  }

  boolean contains(@Nullable Object object) {
    return isAmong(object, frozen);
  }

  private void expand(Object object, boolean isFrozen) {
    if (object instanceof Object[] array) {
      for (Object element : array) {
        add(element, isFrozen);
      }
    }
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      for (long offset : FIELDS.get(type)) {
        add(Memory.U.getReference(object, Math.abs(offset)), isFrozen || offset < 0);
      }
    }
  }

  private void add(@Nullable Object object, boolean isFrozen) {
    List<Object> found = isFrozen ? frozen : others;
    if (!complete || object == null || object instanceof String || isAmong(object, found)) {
      return;
    }
    boolean ofJvm =
        object instanceof Class || object instanceof ClassLoader || object instanceof ThreadGroup;
    if (!ofJvm && !OwnPackages.isRuntime(object.getClass().getName())) {
      found.add(object);
      complete = found.size() < MAX_OBJECTS;
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static boolean isAmong(@Nullable Object object, List<Object> objects) {
    for (int i = 0; i < objects.size(); i++) {
      if (objects.get(i) == object) {
        return true;
      }
    }
    return false;
  }
}
