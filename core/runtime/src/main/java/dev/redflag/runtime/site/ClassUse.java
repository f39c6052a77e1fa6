package dev.redflag.runtime.site;

import dev.redflag.runtime.memory.InjectedFields;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How threads have shared one class of the project. It stands for all loaded classes of that name,
 * and outlives them.
 */
@NullMarked
public final class ClassUse {
  /** The name of the injected field that holds the last user of an instance. */
  public static final String USER_FIELD = "$redflag$user";

  /** One thread has initialized a field, and one other thread has read it. */
  public static final byte HANDED_OVER = 1;

  /** Several threads have read a field, and nothing but its initialization wrote it before. */
  public static final byte READ_ONLY = 2;

  /** One thread has written a field, and another one has accessed it. */
  public static final byte WRITTEN = 3;

  private static final int MAX_TESTS = 20;

  private static final Map<String, ClassUse> BY_NAME = new HashMap<>();

  /** Grows under the monitor of this class. The code that names an id is loaded afterwards. */
  private static volatile ClassUse[] byId = new ClassUse[64];

  public final String name;
  public final int id;

  /** Whether instances have the {@link #USER_FIELD}. Set before the class's code runs. */
  public boolean hasUserField;

  /** The record of the superclass, unless that is the JDK's. Set before the class's code runs. */
  public @Nullable ClassUse parent;

  /** The last user of the static state. Written under this monitor, and read without it. */
  public long staticUser;

  /**
   * The value of {@code RunningTests.started} at the last record. Threads read it without a lock.
   */
  public int lastTest = -1;

  private volatile boolean shared;
  private volatile @Nullable Layout layout;
  private final Map<String, Byte> fields = new HashMap<>();
  private final List<String> tests = new ArrayList<>();

  /** The offset of the user field in one loaded class, or -1. */
  private record Layout(WeakReference<Class<?>> type, long offset) {}

  private ClassUse(String name, int id) {
    this.name = name;
    this.id = id;
  }

  /** Returns the record of a class, and creates it if necessary. */
  public static synchronized ClassUse of(String name) {
    ClassUse use = BY_NAME.get(name);
    if (use == null) {
      use = new ClassUse(name, BY_NAME.size());
      ClassUse[] all = use.id < byId.length ? byId : Arrays.copyOf(byId, 2 * use.id);
      all[use.id] = use;
      byId = all;
      BY_NAME.put(name, use);
    }
    return use;
  }

  @ForceInline
  public static ClassUse withId(int id) {
    return byId[id];
  }

  /**
   * Returns the nearest class in this one's hierarchy that has the user field, or else the last
   * one.
   */
  public ClassUse nearestWithUser() {
    ClassUse inherited = parent;
    return (hasUserField || inherited == null) ? this : inherited.nearestWithUser();
  }

  /** Returns the offset of the user field in an instance of this class or a subclass, or -1. */
  public long userOffset(Object instance) {
    Layout known = layout;
    Class<?> type = known == null ? null : known.type.get();
    if (known != null && type != null && type.isInstance(instance)) {
      return known.offset;
    }
    type = declaringClassOf(instance);
    long offset = type == null ? -1 : InjectedFields.offset(type, USER_FIELD, long.class);
    layout = new Layout(new WeakReference<>(type), offset);
    return offset;
  }

  /** Returns this class, given an instance of it or of a subclass. */
  public @Nullable Class<?> declaringClassOf(Object instance) {
    Class<?> type = instance.getClass();
    while (type != null && !type.getName().equals(name)) {
      type = type.getSuperclass();
    }
    return type;
  }

  /** Records that two threads have used an instance or the static state. */
  public synchronized void addSharing(@Nullable String test) {
    shared = true;
    if (test != null && tests.size() < MAX_TESTS && !tests.contains(test)) {
      tests.add(test);
    }
  }

  /** Records the use of a field, unless a stronger one is known. */
  public synchronized void addField(String field, byte use) {
    if (use > useOf(field)) {
      fields.put(field, use);
    }
  }

  /** Returns how a field was shared, or 0 if it was not. */
  public synchronized byte useOf(String field) {
    Byte use = fields.get(field);
    return use == null ? 0 : use;
  }

  public boolean isShared() {
    return shared;
  }

  /** Returns the first tests that have shared the class. */
  public synchronized List<String> tests() {
    return List.copyOf(tests);
  }
}
