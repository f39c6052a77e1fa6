package dev.redflag.rows.call;

import dev.redflag.twins.shared.ObjectFields;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A shallow summary of the project's fields that a call can reach, which shows whether a rehearsal
 * has changed them. The hooks are off.
 */
public final class ProgramState {
  private static final int MAX_ELEMENTS = 1_000;

  /** The keys are objects, and classes for their static fields. */
  private final IdentityHashMap<Object, Long> summaries = new IdentityHashMap<>();

  ProgramState(List<Object> holders) {
    holders.forEach(holder -> summaries.put(holder, summaryOf(holder)));
  }

  /** Returns the objects and classes whose fields have changed since this state was taken. */
  public List<Object> changedHolders() {
    return summaries.keySet().stream()
        .filter(holder -> !Objects.equals(summaries.get(holder), summaryOf(holder)))
        .toList();
  }

  private static long summaryOf(Object holder) {
    long summary = 0;
    Class<?> type = holder instanceof Class<?> owner ? owner : holder.getClass();
    for (Field field : ObjectFields.fieldsOf(type, holder instanceof Class)) {
      if (!field.isSynthetic()) { // JaCoCo adds such a field.
        summary = 31 * summary + summaryOfValue(ObjectFields.get(holder, field));
      }
    }
    return summary;
  }

  private static long summaryOfValue(@Nullable Object value) {
    if (value == null || value.getClass().getClassLoader() != null) {
      return System.identityHashCode(value);
    } else if (value instanceof Number
        || value instanceof AtomicBoolean
        || value instanceof CharSequence) {
      return value.toString().hashCode();
    } else if (value instanceof AtomicReference<?> reference) {
      return System.identityHashCode(reference.get());
    }
    Object container = value instanceof Map<?, ?> map ? map.values() : value;
    try {
      return container instanceof Collection<?> elements
          ? elements.size()
              + elements.stream().limit(MAX_ELEMENTS).mapToLong(System::identityHashCode).sum()
          : System.identityHashCode(value);
    } catch (RuntimeException e) {
      return 0; // Another thread changes the collection.
    }
  }
}
