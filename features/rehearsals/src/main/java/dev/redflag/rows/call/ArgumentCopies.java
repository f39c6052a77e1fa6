package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.instrument.roles.SharedByDesign.Intent;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.ObjectFields;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Reader;
import java.io.Serializable;
import java.io.Writer;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.BaseStream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the arguments of one rehearsed call, as a second request would have its own. A call may
 * change them, for example when an entity gets its key. Callers have the hooks off.
 */
final class ArgumentCopies {
  /** The call cannot be repeated with these arguments. Its message is a clause. */
  static final class NotRepeatable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NotRepeatable(String reason) {
      super(reason);
    }
  }

  private static final int MAX_OBJECTS = 20_000;
  private static final int MAX_DEPTH = 300;

  /** Lazy references and collections, which would lead to the entities of the test's session. */
  private static final Prefixes LAZY =
      Prefixes.of("org.hibernate.proxy.", "org.hibernate.collection.", "org.hibernate.bytecode.");

  /** Serializable, but no data. */
  private static final Prefixes INFRASTRUCTURE =
      Prefixes.of(
          "org.hibernate.",
          "org.springframework.beans.",
          "org.springframework.core.",
          "org.springframework.aop.",
          "org.springframework.context.",
          "org.springframework.jdbc.",
          "org.slf4j.",
          "ch.qos.",
          "org.apache.logging.",
          "org.apache.commons.logging.",
          "org.jooq.");

  private static final List<Class<?>> STREAMS =
      List.of(
          InputStream.class,
          OutputStream.class,
          Reader.class,
          Writer.class,
          BaseStream.class,
          Iterator.class);

  private final CodeRoles roles;
  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();
  private int depth;

  final OwnSessions sessions = new OwnSessions();

  ArgumentCopies(CodeRoles roles) {
    this.roles = roles;
  }

  /**
   * Returns a deep copy of a value. Services, mocks and the infrastructure are not copied.
   *
   * @throws NotRepeatable if the value is a stream, or too large
   */
  @Nullable Object of(@Nullable Object value) {
    if (value == null || copies.containsKey(value)) {
      return copies.get(value);
    } else if (copies.size() > MAX_OBJECTS || depth > MAX_DEPTH) {
      throw new NotRepeatable("its arguments are too large to copy");
    }
    depth++;
    try {
      return copy(value);
    } finally {
      depth--;
    }
  }

  /** Returns a copy of a thread-local value, in which each session of the project is a new one. */
  @Nullable Object ofThreadLocal(Object value) {
    if (OwnSessions.isSession(value)) {
      return sessions.replace(value);
    }
    boolean holdsSession =
        value.getClass().getClassLoader() != null
            && ObjectFields.referencesOf(value.getClass()).stream()
                .anyMatch(field -> OwnSessions.isSession(ObjectFields.get(value, field)));
    return (holdsSession && !copies.containsKey(value)) ? copyFields(value) : of(value);
  }

  private @Nullable Object copy(Object value) {
    Class<?> type = value.getClass();
    if (type.isArray()) {
      return copyArray(value);
    } else if (STREAMS.stream().anyMatch(stream -> stream.isInstance(value))) {
      throw new NotRepeatable("an argument is a stream, which can be used only once");
    } else if (value instanceof Enum || type.isHidden() || Proxy.isProxyClass(type)) {
      return value;
    } else if (type.getClassLoader() == null || extendsJdkContainer(type)) {
      return copyOfJdk(value);
    } else if (depth > 1
        && Proxies.isA(value, "org.hibernate.engine.spi.SharedSessionContractImplementor")) {
      return null; // The copy of an entity is detached.
    }
    Object exchange = ServletArguments.standInFor(value);
    return exchange != null ? exchange : isData(value) ? copyFields(value) : value;
  }

  private static boolean extendsJdkContainer(Class<?> type) {
    return HashMap.class.isAssignableFrom(type)
        || ArrayList.class.isAssignableFrom(type)
        || HashSet.class.isAssignableFrom(type);
  }

  @SuppressWarnings("ReferenceEquality")
  private boolean isData(Object value) {
    String name = value.getClass().getName();
    if (Proxies.isMockOrSpy(value) || roles.isTest(name)) {
      return false;
    } else if (roles.extendsMain(value.getClass())) {
      return roles.intentOf(value) == Intent.NONE && value == Proxies.targetOf(value);
    }
    return LAZY.match(name) || (value instanceof Serializable && !INFRASTRUCTURE.match(name));
  }

  /** An object that cannot change stays itself, because code may compare it by identity. */
  @SuppressWarnings("ReferenceEquality")
  private Object copyFields(Object value) {
    Object copy = ObjectFields.shallowCopy(value);
    copies.put(value, copy);
    boolean canChange = !ObjectFields.areFinal(value.getClass());
    for (Field field : ObjectFields.referencesOf(value.getClass())) {
      Object part = ObjectFields.get(value, field);
      Object partCopy =
          (part != null && !LAZY.match(value.getClass().getName()) && OwnSessions.isSession(part))
              ? sessions.replace(part)
              : of(part);
      canChange |= partCopy != part;
      ObjectFields.set(copy, field, partCopy);
    }
    copies.put(value, canChange ? copy : value);
    return canChange ? copy : value;
  }

  private Object copyArray(Object array) {
    int length = Array.getLength(array);
    Object copy = Array.newInstance(array.getClass().getComponentType(), length);
    System.arraycopy(array, 0, copy, 0, length);
    copies.put(array, copy);
    if (copy instanceof Object[] elements) {
      for (int i = 0; i < length; i++) {
        Object element = of(elements[i]);
        elements[i] =
            array.getClass().getComponentType().isInstance(element) ? element : elements[i];
      }
    }
    return copy;
  }

  @SuppressWarnings("unchecked") // Each element is replaced with an object of the same class.
  private Object copyOfJdk(Object value) {
    boolean isContainer = value instanceof Collection || value instanceof Map;
    if (value instanceof Optional<?> optional) {
      return optional.map(this::of);
    } else if (!isContainer && !(value instanceof Date) && !(value instanceof Calendar)) {
      return value;
    }
    Object copy = value instanceof Cloneable ? Reflective.get(value, "clone") : emptyLike(value);
    copies.put(value, copy);
    if (value instanceof Collection<?> elements) {
      Collection<@Nullable Object> target = (Collection<@Nullable Object>) copy;
      target.clear();
      new ArrayList<>(elements).forEach(element -> target.add(of(element)));
    } else if (value instanceof Map<?, ?> entries) {
      Map<@Nullable Object, @Nullable Object> target =
          (Map<@Nullable Object, @Nullable Object>) copy;
      target.clear();
      new LinkedHashMap<>(entries).forEach((key, part) -> target.put(of(key), of(part)));
    }
    return copy;
  }

  private static Object emptyLike(Object container) {
    if (container instanceof Map) {
      return new LinkedHashMap<>();
    }
    return container instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
  }
}
