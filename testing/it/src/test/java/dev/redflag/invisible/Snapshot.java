package dev.redflag.invisible;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.Charset;
import java.security.Provider;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The values of all fields and array elements that an object reaches. */
final class Snapshot {
  /** The objects that are immutable or thread-safe, and that other objects share. */
  private static final Pattern SHARED =
      Pattern.compile(
          "java\\.lang\\.(?!StringBuilder).*|java\\.util\\.(Locale|Currency|regex\\.Pattern).*"
              + "|java\\.(math|time)\\..*|sun\\.util\\.(locale|resources)\\..*|.*\\$\\$Lambda.*"
              + "|java\\.security\\.Provider.*|.*SecureRandom|.*ZoneInfo|.*Gregorian");

  private record Slot(Object holder, String name, Field field, int index, Object value) {}

  private final List<Slot> slots = new ArrayList<>();
  private final IdentityHashMap<Object, Boolean> seen = new IdentityHashMap<>();

  Snapshot(Object root) throws IllegalAccessException {
    visit(root, "");
  }

  /**
   * Returns the fields that have changed since, as {@code Class.field} or {@code Class.field[]}.
   */
  @SuppressWarnings("ReferenceEquality")
  Set<String> changes() throws IllegalAccessException {
    Set<String> changed = new TreeSet<>();
    for (Slot slot : slots) {
      Class<?> type =
          slot.field == null ? slot.holder.getClass().getComponentType() : slot.field.getType();
      Object now =
          slot.field == null ? Array.get(slot.holder, slot.index) : slot.field.get(slot.holder);
      if (type.isPrimitive() ? !Objects.equals(now, slot.value) : now != slot.value) {
        changed.add(slot.name);
      }
    }
    return changed;
  }

  private void visit(Object object, String name) throws IllegalAccessException {
    if (object == null || isShared(object) || seen.put(object, true) != null) {
      return;
    }
    for (int i = 0; object.getClass().isArray() && i < Array.getLength(object); i++) {
      add(new Slot(object, name + "[]", null, i, Array.get(object, i)));
    }
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          String label = type.getSimpleName() + '.' + field.getName();
          add(new Slot(object, label, field, 0, field.get(object)));
        }
      }
    }
  }

  private void add(Slot slot) throws IllegalAccessException {
    slots.add(slot);
    visit(slot.value, slot.name);
  }

  private static boolean isShared(Object object) {
    return object instanceof Enum
        || object instanceof Provider
        || object instanceof Charset
        || SHARED.matcher(object.getClass().getName()).matches();
  }
}
