package dev.redflag.rows.jdbc;

import dev.redflag.twins.shared.Hidden;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a result set, a large object or another object of the lent connection, so that the two
 * calls never run the driver's code at once, and are not ordered by its locks.
 */
record DriverObject(Object real, VirtualConnection connection, @Nullable Statement statement)
    implements InvocationHandler {
  /** Through such an interface, a call could write or commit unnoticed. */
  static final String OWN_INTERFACE = "it uses an interface of the driver other than JDBC";

  private static final Set<String> ROW_UPDATES = Set.of("insertRow", "updateRow", "deleteRow");

  /** Returns a proxy with one interface of JDBC. */
  static Object proxy(Class<?> type, InvocationHandler handler) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler);
  }

  /** Answers the methods of {@code Object} and {@code Wrapper} that concern a proxy itself. */
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  static @Nullable Object answerAboutProxy(
      Object proxy, String method, @Nullable Object[] arguments) {
    return switch (method) {
      case "equals" -> proxy == arguments[0];
      case "hashCode" -> System.identityHashCode(proxy);
      case "toString" -> "rehearsed " + proxy.getClass().getInterfaces()[0].getSimpleName();
      case "unwrap" ->
          (arguments[0] instanceof Class<?> type
                  && type.getPackageName().equals("java.sql")
                  && type.isInstance(proxy))
              ? proxy
              : null;

      default -> null;
    };
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given)
      throws SQLException {
    @Nullable Object[] arguments = given == null ? new Object[0] : given;
    Object answer = answerAboutProxy(proxy, method.getName(), arguments);
    if (ROW_UPDATES.contains(method.getName())) {
      throw connection.loan.stop("it writes through a result set");
    }
    return answer == null ? Hidden.call(() -> call(method, arguments)) : answer;
  }

  /** Calls the real object, and wraps what it returns. The hooks are off. */
  @Nullable Object call(Method method, @Nullable Object[] arguments) throws SQLException {
    if (method.getName().equals("unwrap")) {
      throw connection.loan.stop(OWN_INTERFACE);
    }
    synchronized (connection.database) {
      return wrap(method.getReturnType(), DriverCall.invoke(real, method, unwrap(arguments)));
    }
  }

  @Nullable Object wrap(Class<?> type, @Nullable Object result) {
    if (result == null || !type.isInterface() || !type.getPackageName().equals("java.sql")) {
      return result;
    } else if (type == Connection.class || type == Statement.class) {
      return type == Connection.class ? connection.visible : statement;
    }
    return proxy(type, new DriverObject(result, connection, statement));
  }

  /** Returns arguments in which each proxy is replaced with its real object. */
  static @Nullable Object[] unwrap(@Nullable Object[] arguments) {
    @Nullable Object[] unwrapped = arguments.clone();
    for (int i = 0; i < unwrapped.length; i++) {
      Object argument = unwrapped[i];
      if (argument != null
          && Proxy.isProxyClass(argument.getClass())
          && Proxy.getInvocationHandler(argument) instanceof DriverObject wrapper) {
        unwrapped[i] = wrapper.real;
      }
    }
    return unwrapped;
  }
}
