package dev.redflag.explore.program;

import dev.redflag.runtime.memory.DeclaredFields;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.memory.RawValues;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Resets the state that a program leaves in the JDK, whose classes cannot be loaded again. The
 * shared pools are constants, and their threads were aborted. They get the fields of new pools.
 */
final class JdkState {
  private static final Unsafe U = Memory.U;

  @SuppressWarnings("removal")
  private final @Nullable Object securityManager = System.getSecurityManager();

  private final Map<Object, Object> properties = new HashMap<>(System.getProperties());
  private final Thread.@Nullable UncaughtExceptionHandler handler =
      Thread.getDefaultUncaughtExceptionHandler();
  private final Map<?, ?> hooks =
      (Map<?, ?>) staticValue("java.lang.ApplicationShutdownHooks", "hooks");
  private final Map<?, ?> initialHooks = new HashMap<>(hooks);
  private final @Nullable Field threadNumber = threadNumberField();
  private final AtomicInteger poolNumber =
      (AtomicInteger)
          staticValue("java.util.concurrent.Executors$DefaultThreadFactory", "poolNumber");
  private final @Nullable Class<?> delayer =
      Memory.jdkClassOrNull("java.util.concurrent.CompletableFuture$Delayer");

  /** Restores the state that the JDK had when this object was created. */
  void reset() {
    resetSecurityManager();
    Properties now = System.getProperties();
    if (!now.equals(properties)) {
      now.keySet().retainAll(properties.keySet());
      now.putAll(properties);
    }
    Thread.setDefaultUncaughtExceptionHandler(handler);
    hooks.keySet().removeIf(hook -> !initialHooks.containsKey(hook));
    if (threadNumber != null) {
      U.putInt(U.staticFieldBase(threadNumber), U.staticFieldOffset(threadNumber), 0);
    }
    poolNumber.set(1);
    resetPools();
  }

  /** The program's security manager may forbid its own removal. */
  @SuppressWarnings({"removal", "ReferenceEquality"})
  private void resetSecurityManager() {
    if (System.getSecurityManager() != securityManager) {
      long offset = U.objectFieldOffset(System.class, "security");
      U.putReferenceVolatile(System.class, offset, securityManager);
    }
  }

  private void resetPools() {
    try {
      Constructor<ForkJoinPool> common = ForkJoinPool.class.getDeclaredConstructor(byte.class);
      common.setAccessible(true);
      copyFields(common.newInstance((byte) 0), ForkJoinPool.commonPool());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("the common pool of this JDK cannot be reset", e);
    }
    if (delayer != null && !U.shouldBeInitialized(delayer)) {
      ScheduledThreadPoolExecutor used =
          (ScheduledThreadPoolExecutor) staticValue(delayer.getName(), "delayer");
      ScheduledThreadPoolExecutor fresh =
          new ScheduledThreadPoolExecutor(1, used.getThreadFactory());
      fresh.setRemoveOnCancelPolicy(true);
      copyFields(fresh, used);
    }
  }

  private static void copyFields(Object from, Object to) {
    for (Class<?> type = from.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          RawValues.copy(field, from, to);
        }
      }
    }
  }

  private static @Nullable Field threadNumberField() {
    Class<?> numbering = Memory.jdkClassOrNull("java.lang.Thread$ThreadNumbering");
    try {
      return numbering == null
          ? Thread.class.getDeclaredField("threadInitNumber")
          : numbering.getDeclaredField("next");
    } catch (NoSuchFieldException e) {
      return null;
    }
  }

  private static Object staticValue(String className, String name) {
    return DeclaredFields.staticValue(Memory.jdkClass(className), name);
  }
}
