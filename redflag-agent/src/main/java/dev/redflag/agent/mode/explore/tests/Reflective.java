package dev.redflag.agent.mode.explore.tests;

import dev.redflag.runtime.memory.Memory;
import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Calls the test frameworks, whose classes the agent cannot see. */
final class Reflective {
  private Reflective() {}

  /** Calls a public method that returns a value. Its exceptions pass unchanged. */
  static Object get(Object receiver, String name, Object... arguments) {
    return Objects.requireNonNull(call(receiver, name, arguments), name);
  }

  /** Calls a public method by its name and number of parameters. Its exceptions pass unchanged. */
  static @Nullable Object call(Object receiver, String name, Object... arguments) {
    Class<?> type = receiver instanceof Annotation a ? a.annotationType() : receiver.getClass();
    for (Method method : type.getMethods()) {
      if (method.getName().equals(name) && method.getParameterCount() == arguments.length) {
        return invoke(method, receiver, arguments);
      }
    }
    throw new NoSuchMethodError(type.getName() + "." + name);
  }

  /** Calls a method. Its exceptions pass unchanged. */
  static @Nullable Object invoke(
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

  /** Returns the annotation whose class has a name, if it is among these. */
  static @Nullable Annotation find(Iterable<?> annotations, String name) {
    for (Object candidate : annotations) {
      if (candidate instanceof Annotation found && found.annotationType().getName().equals(name)) {
        return found;
      }
    }
    return null;
  }
}
