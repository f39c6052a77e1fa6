package dev.redflag.agent.tests;

import dev.redflag.runtime.memory.Memory;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Calls the test frameworks, whose classes the agent cannot see. */
public final class Reflective {
  private Reflective() {}

  /** Calls a public method that returns a value. Its exceptions pass unchanged. */
  public static Object get(Object receiver, String name, Object... arguments) {
    return Objects.requireNonNull(call(receiver, name, arguments), name);
  }

  /** Calls a public method by its name and arguments. Its exceptions pass unchanged. */
  public static @Nullable Object call(Object receiver, String name, @Nullable Object... arguments) {
    Class<?> type = receiver instanceof Annotation a ? a.annotationType() : receiver.getClass();
    for (Method method : type.getMethods()) {
      if (method.getName().equals(name) && accepts(method, arguments)) {
        return invoke(method, receiver, arguments);
      }
    }
    throw new NoSuchMethodError(type.getName() + "." + name);
  }

  private static boolean accepts(Method method, @Nullable Object[] arguments) {
    Class<?>[] types = method.getParameterTypes();
    boolean fits = types.length == arguments.length;
    for (int i = 0; fits && i < types.length; i++) {
      fits = types[i].isPrimitive() || arguments[i] == null || types[i].isInstance(arguments[i]);
    }
    return fits;
  }

  /** Calls a method. Its exceptions pass unchanged. */
  public static @Nullable Object invoke(
      Method method, @Nullable Object receiver, @Nullable Object... arguments) {
    try {
      method.setAccessible(true);
      return method.invoke(receiver, arguments);
    } catch (InvocationTargetException e) {
      Memory.U.throwException(e.getCause());
      throw new AssertionError(e);
    } catch (IllegalAccessException e) {
      throw new LinkageError("cannot call " + method, e);
    }
  }

  /** Calls a method of any visibility by its name and number of parameters. */
  public static @Nullable Object callDeclared(
      Object receiver, String name, @Nullable Object... arguments) {
    Method method = declared(receiver.getClass(), name, arguments.length);
    if (method == null) {
      throw new NoSuchMethodError(receiver.getClass().getName() + "." + name);
    }
    return invoke(method, receiver, arguments);
  }

  /** Returns a method that a class declares or inherits, if there is one. */
  public static @Nullable Method declared(Class<?> type, String name, int parameters) {
    for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
      for (Method method : owner.getDeclaredMethods()) {
        if (method.getName().equals(name) && method.getParameterCount() == parameters) {
          return method;
        }
      }
    }
    return null;
  }

  /** Returns the value of a field of any visibility, or null if the object has no such field. */
  public static @Nullable Object field(Object holder, String name) {
    long offset = offsetOf(holder, name);
    return offset < 0 ? null : Memory.U.getReference(holder, offset);
  }

  /** Sets a field of any visibility, if the object has it. The value must have its type. */
  public static void set(Object holder, String name, @Nullable Object value) {
    long offset = offsetOf(holder, name);
    if (offset >= 0) {
      Memory.U.putReference(holder, offset, value);
    }
  }

  private static long offsetOf(Object holder, String name) {
    for (Class<?> owner = holder.getClass(); owner != null; owner = owner.getSuperclass()) {
      for (Field field : owner.getDeclaredFields()) {
        if (field.getName().equals(name)
            && !field.getType().isPrimitive()
            && !Modifier.isStatic(field.getModifiers())) {
          return Memory.U.objectFieldOffset(field);
        }
      }
    }
    return -1;
  }

  /** Returns the content of an {@code Optional}. */
  public static @Nullable Object orNull(@Nullable Object optional) {
    return optional instanceof Optional<?> value ? value.orElse(null) : null;
  }

  /** Calls a getter through the public type that declares it, which needs no open module. */
  public static @Nullable Object callAs(Object receiver, String type, String name)
      throws ReflectiveOperationException {
    Method method = Reflective.type(receiver, type).getMethod(name);
    return method.invoke(receiver);
  }

  /** Returns a class from the loader of an object. */
  public static Class<?> type(Object near, String name) throws ClassNotFoundException {
    return Class.forName(name, false, near.getClass().getClassLoader());
  }

  /** Returns a class from the class path. */
  public static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, ClassLoader.getSystemClassLoader());
  }

  public static Object create(String name) throws ReflectiveOperationException {
    return load(name).getConstructor().newInstance();
  }
}
