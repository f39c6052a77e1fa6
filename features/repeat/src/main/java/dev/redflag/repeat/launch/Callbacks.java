package dev.redflag.repeat.launch;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/** Implements the callback interfaces of test frameworks, which the agent cannot see. */
final class Callbacks {
  /** The one method of a callback. */
  interface Body {
    @Nullable Object call(Object argument) throws ReflectiveOperationException;
  }

  private Callbacks() {}

  /** Returns an object that passes the first argument of each method of this name to a body. */
  @SuppressWarnings("ReferenceEquality")
  static Object implement(Class<?> type, String name, Body body) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals(name)) {
            return body.call(arguments[0]);
          } else if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "hashCode" -> 0;
            case "toString" -> "Redflag";
            default -> null;
          };
        };
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }
}
