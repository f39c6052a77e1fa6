package dev.redflag.explore.runtime.hook;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.Prefixes;
import java.lang.ref.WeakReference;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Classifies the receivers of calls by the JDK class that implements them. */
final class Receivers {
  /** How calls on an object affect other threads. */
  enum Kind {
    /** They do not synchronize. */
    PLAIN,
    /** They synchronize without the object's monitor. */
    CONCURRENT,
    /** They take the object's monitor. */
    SYNCHRONIZED,
    /** The object is a thread or a thread group. */
    THREAD
  }

  private static final Prefixes CONCURRENT =
      Prefixes.of(
          "java.util.concurrent.",
          "java.lang.invoke.VarHandle",
          "java.util.Collections$Synchronized",
          "java.util.Vector$",
          "java.util.Hashtable$",
          "java.util.Timer",
          "java.lang.Runtime",
          "sun.misc.Unsafe",
          "jdk.internal.misc.Unsafe");

  private static final Prefixes SYNCHRONIZED =
      Prefixes.of(
          "java.util.Vector", "java.util.Hashtable", "java.lang.StringBuffer", "java.io.Piped");

  /**
   * The methods of concurrent collections that are not atomic, because they visit many elements.
   */
  private static final Set<String> BULK_METHODS =
      Set.of(
          "containsValue",
          "containsAll",
          "putAll",
          "addAll",
          "removeAll",
          "retainAll",
          "removeIf",
          "replaceAll",
          "forEach",
          "clear",
          "toArray",
          "drainTo");

  private static final Class<?> SEMAPHORE = Memory.jdkClass("java.util.concurrent.Semaphore");
  private static final long SEMAPHORE_SYNC = Memory.offset(SEMAPHORE, "sync");
  private static final long SYNC_STATE =
      Memory.offset(
          Memory.jdkClass("java.util.concurrent.locks.AbstractQueuedSynchronizer"), "state");

  private record Entry(WeakReference<Class<?>> type, Kind kind) {}

  /** A cache by identity hash. Entries are immutable, so it needs no synchronization. */
  private static final @Nullable Entry[] CACHE = new Entry[1 << 9];

  private Receivers() {}

  static Kind kindOf(Class<?> type) {
    int slot = System.identityHashCode(type) & (CACHE.length - 1);
    Entry entry = CACHE[slot];
    if (entry == null || !entry.type.refersTo(type)) {
      entry = new Entry(new WeakReference<>(type), classify(type));
      CACHE[slot] = entry;
    }
    return entry.kind;
  }

  /** Returns true if the JVM may take the receiver's monitor before any hook runs. */
  static boolean takesMonitor(Kind kind, String method) {
    return kind == Kind.SYNCHRONIZED
        || (kind == Kind.THREAD && (method.endsWith(".start") || method.endsWith(".join")));
  }

  /** Returns the number of permits if the receiver is a semaphore, and otherwise 0. */
  static int permitsOf(Object receiver) {
    return SEMAPHORE.isInstance(receiver)
        ? Memory.U.getInt(Memory.U.getReference(receiver, SEMAPHORE_SYNC), SYNC_STATE)
        : 0;
  }

  static boolean isBulk(Point call) {
    return BULK_METHODS.contains(call.method);
  }

  private static Kind classify(Class<?> type) {
    if (Thread.class.isAssignableFrom(type) || ThreadGroup.class.isAssignableFrom(type)) {
      return Kind.THREAD;
    }
    for (Class<?> c = type; c != null; c = c.getSuperclass()) {
      if (CONCURRENT.match(c.getName())) {
        return Kind.CONCURRENT;
      } else if (SYNCHRONIZED.match(c.getName())) {
        return Kind.SYNCHRONIZED;
      }
    }
    return Kind.PLAIN;
  }
}
