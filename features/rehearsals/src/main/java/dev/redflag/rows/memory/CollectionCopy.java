package dev.redflag.rows.memory;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.ObjectFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import org.jspecify.annotations.Nullable;

/** A shallow copy of a collection or a map of the JDK, with the same class. The hooks are off. */
final class CollectionCopy {
  private static final String SYNCHRONIZED = "java.util.Collections$Synchronized";

  private static final int MAX_ATTEMPTS = 10;

  final Object value;
  private final List<@Nullable Object> initial;

  private CollectionCopy(Object value) {
    this.value = value;
    this.initial = contentOf(value);
  }

  /** Returns null for a collection that cannot change, for a view, and for an unknown class. */
  static @Nullable CollectionCopy of(Object original) {
    for (int attempt = 1; ; attempt++) {
      try {
        Object copy = copy(original);
        return copy == null ? null : new CollectionCopy(copy);
      } catch (ConcurrentModificationException | IllegalStateException e) {
        if (attempt == MAX_ATTEMPTS) { // Another thread keeps changing it.
          throw e;
        }
      }
    }
  }

  /** Returns true if the copy no longer has its first elements. */
  @SuppressWarnings("ReferenceEquality") // The program's equals must not run.
  boolean hasChanged() {
    List<@Nullable Object> content = contentOf(value);
    boolean differs = content.size() != initial.size();
    for (int i = 0; !differs && i < content.size(); i++) {
      differs = content.get(i) != initial.get(i);
    }
    return differs;
  }

  /** Returns the elements, or the keys and values. It takes no lock of a synchronized wrapper. */
  static List<@Nullable Object> contentOf(Object container) {
    Object inner = wrappedBy(container);
    try {
      if (inner != null) {
        return contentOf(inner);
      } else if (container instanceof Map<?, ?> map) {
        List<@Nullable Object> content = new ArrayList<>(contentOf(map.keySet()));
        content.addAll(contentOf(map.values()));
        return Collections.unmodifiableList(content);
      }
      return container instanceof Collection<?> elements
          ? Arrays.asList(elements.toArray())
          : List.of();
    } catch (ConcurrentModificationException | IndexOutOfBoundsException e) {
      return List.of(); // Another thread changes it.
    }
  }

  private static @Nullable Object wrappedBy(Object container) {
    return container.getClass().getName().startsWith(SYNCHRONIZED)
        ? Reflective.field(container, container instanceof Map ? "m" : "c")
        : null;
  }

  @SuppressWarnings({"unchecked", "ReferenceEquality"}) // A copy has the same elements.
  private static @Nullable Object copy(Object original) {
    Object inner = wrappedBy(original);
    if (inner != null) {
      Object innerCopy = copy(inner);
      if (innerCopy == null) {
        return null;
      }
      // It keeps the mutex, which the program may hold already.
      Object wrapper = ObjectFields.copyOf(original, part -> part == inner ? innerCopy : part);
      for (String view : List.of("keySet", "entrySet", "values")) {
        Reflective.set(wrapper, view, null);
      }
      return wrapper;
    } else if (original instanceof Cloneable) {
      return Reflective.get(original, "clone");
    } else if (original instanceof ConcurrentHashMap<?, ?> map) {
      return new ConcurrentHashMap<>(map);
    } else if (original instanceof PriorityQueue<?> queue) {
      return new PriorityQueue<>(queue);
    } else if (original instanceof PriorityBlockingQueue<?> queue) {
      return new PriorityBlockingQueue<>(queue);
    } else if (original.getClass().getName().equals("java.util.Collections$SetFromMap")) {
      Object map = Reflective.field(original, "m");
      if (map == null || !(copy(map) instanceof Map<?, ?> mapCopy)) {
        return null;
      }
      mapCopy.clear();
      Set<Object> set = Collections.newSetFromMap((Map<Object, Boolean>) mapCopy);
      set.addAll((Collection<?>) original);
      return set;
    }
    Collection<Object> empty = emptyLike(original);
    if (empty != null) {
      empty.addAll(Arrays.asList(((Collection<?>) original).toArray()));
    }
    return empty;
  }

  @SuppressWarnings("unchecked") // It is empty.
  private static @Nullable Collection<Object> emptyLike(Object original) {
    if (original instanceof ConcurrentHashMap.KeySetView) {
      return ConcurrentHashMap.newKeySet();
    } else if (original instanceof CopyOnWriteArraySet) {
      return new CopyOnWriteArraySet<>();
    } else if (original instanceof ArrayBlockingQueue<?> queue) {
      return new ArrayBlockingQueue<>(capacityOf(queue));
    } else if (original instanceof LinkedBlockingQueue<?> queue) {
      return new LinkedBlockingQueue<>(capacityOf(queue));
    } else if (original instanceof LinkedBlockingDeque<?> queue) {
      return new LinkedBlockingDeque<>(capacityOf(queue));
    }
    try {
      return original instanceof Queue
          ? (Collection<Object>) original.getClass().getConstructor().newInstance()
          : null;
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  private static int capacityOf(BlockingQueue<?> queue) {
    return (int)
        Math.max(1, Math.min(Integer.MAX_VALUE, (long) queue.remainingCapacity() + queue.size()));
  }
}
