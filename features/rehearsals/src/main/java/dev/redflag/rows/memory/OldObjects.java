package dev.redflag.rows.memory;

import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.rows.call.Proxies;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.ObjectFields;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The objects that outlive a rehearsed call: those that its receiver, a shared instance or a static
 * field leads to. The search never enters a library, so it finds no queue of an appender or a pool.
 * Callers have the hooks off. Safe for use by several threads.
 */
final class OldObjects {
  private static final int MAX_OBJECTS = 100_000;

  private final CodeRoles roles;

  /** By object, whether it is data that a collection holds. A class stands for its statics. */
  private final Map<Object, Boolean> known = Collections.synchronizedMap(new IdentityHashMap<>());

  /** The objects of libraries at which the search has ended. */
  private final Set<Object> ofLibraries =
      Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

  OldObjects(CodeRoles roles) {
    this.roles = roles;
  }

  boolean contains(Object object) {
    return known.containsKey(object);
  }

  boolean isOfLibrary(Object object) {
    return ofLibraries.contains(object);
  }

  /** Returns true for an object that a collection holds, and that is no service. */
  boolean isElement(Object object) {
    return Boolean.TRUE.equals(known.get(object));
  }

  static boolean isAtomic(Object object) {
    return object instanceof AtomicBoolean
        || object instanceof AtomicInteger
        || object instanceof AtomicLong
        || object instanceof AtomicReference;
  }

  /** Searches from an initialized class or a shared instance, and ignores any other object. */
  void addIfRoot(Object user) {
    if (!contains(user)
        && (user instanceof Class<?> type
            ? roles.isMain(type.getName()) && !Memory.U.shouldBeInitialized(type)
            : roles.intentOf(user) != Intent.NONE)) {
      addRoot(user);
    }
  }

  void addRoot(Object root) {
    Deque<Object> pending = new ArrayDeque<>();
    known.put(root, false);
    pending.add(root);
    while (!pending.isEmpty()) {
      Object next = pending.remove();
      try {
        addPartsOf(next, pending);
      } catch (RuntimeException | LinkageError e) {
        // The type of a field is missing, or a view cannot be read now. Its parts stay unknown.
      }
    }
  }

  private void addPartsOf(Object object, Deque<Object> pending) {
    Class<?> type = object instanceof Class<?> owner ? owner : object.getClass();
    if (roles.extendsMain(type) || object instanceof AtomicReference) {
      boolean isElement = isElement(object);
      for (Field field : ObjectFields.fieldsOf(type, object instanceof Class)) {
        if (!field.getType().isPrimitive()) {
          add(ObjectFields.get(object, field), isElement, pending);
        }
      }
    } else if (object instanceof Object[] array) {
      for (Object element : array) {
        add(element, true, pending);
      }
    } else if (type.getClassLoader() == null) {
      CollectionCopy.contentOf(object).forEach(element -> add(element, true, pending));
    }
  }

  private void add(@Nullable Object value, boolean isElement, Deque<Object> pending) {
    if (value == null || value instanceof Class || known.size() >= MAX_OBJECTS) {
      return;
    }
    boolean isLibrary = value.getClass().getClassLoader() != null;
    Object object = isLibrary ? Proxies.targetOf(value) : value;
    if (object == null || contains(object) || roles.isMockOrTest(object.getClass())) {
      return;
    }
    boolean isMain = roles.extendsMain(object.getClass());
    if (!isMain && isLibrary && ofLibraries.size() < MAX_OBJECTS) {
      ofLibraries.add(object);
    }
    if (isMain
        || CounterCopy.supports(object)
        || object instanceof Collection
        || object instanceof Map
        || object instanceof Object[]
        || isAtomic(object)) {
      known.put(object, isElement && !(isMain && roles.intentOf(object) != Intent.NONE));
      pending.add(object);
    }
  }
}
