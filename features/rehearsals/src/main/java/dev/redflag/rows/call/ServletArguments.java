package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.LibraryObjects;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps a rehearsed handler from answering the real request, and from consuming its body. */
final class ServletArguments {
  private static final Set<String> BODY =
      Set.of("getInputStream", "getReader", "getOutputStream", "getWriter", "startAsync");

  private ServletArguments() {}

  /** Returns what takes the place of a request or a response, or null for any other object. */
  static @Nullable Object standInFor(Object value) {
    for (String api : List.of("jakarta", "javax")) {
      for (String part : List.of("Request", "Response")) {
        Class<?> type = LibraryObjects.find(api + ".servlet.http.HttpServlet" + part);
        if (type != null && type.isInstance(value)) {
          return Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (proxy, method, arguments) -> call(value, method, arguments));
        }
      }
    }
    return null;
  }

  private static @Nullable Object call(Object real, Method method, Object @Nullable [] arguments) {
    if (BODY.contains(method.getName())) {
      throw new IllegalStateException(
          "a rehearsed call cannot use the body of a request or response");
    }
    return method.getReturnType() == void.class
        ? null
        : Reflective.invoke(method, real, arguments == null ? new Object[0] : arguments);
  }
}
