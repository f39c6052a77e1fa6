package dev.redflag.rows.memory;

import dev.redflag.twins.shared.ObjectFields;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The values that fields had before rehearsed calls assigned them. A class stands for its static
 * fields. Callers have the hooks off. Safe for use by several threads.
 */
final class StoredFields {
  private record Old(Field field, @Nullable Object value) {}

  private final IdentityHashMap<Object, Map<String, Old>> byHolder = new IdentityHashMap<>();

  synchronized boolean contains(Object holder, String name) {
    return byHolder.getOrDefault(holder, Map.of()).containsKey(name);
  }

  /** Keeps the present value of a field, unless it has kept an earlier one. */
  void add(Object holder, String name) {
    Class<?> type = holder instanceof Class<?> owner ? owner : holder.getClass();
    for (Field field : ObjectFields.fieldsOf(type, holder instanceof Class)) {
      if (field.getName().equals(name)) {
        synchronized (this) {
          byHolder
              .computeIfAbsent(holder, key -> new HashMap<>())
              .putIfAbsent(name, new Old(field, ObjectFields.get(holder, field)));
        }
      }
    }
  }

  synchronized boolean hasHolder(Predicate<Object> wanted) {
    return byHolder.keySet().stream().anyMatch(wanted);
  }

  /** Gives the selected fields their old values, and forgets all. */
  synchronized void restore(Predicate<Field> selects) {
    byHolder.forEach(
        (holder, fields) ->
            fields.values().stream()
                .filter(old -> selects.test(old.field))
                .forEach(old -> ObjectFields.restore(holder, old.field, old.value)));
    byHolder.clear();
  }
}
