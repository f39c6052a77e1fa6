package dev.redflag.rows.call;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.rows.jdbc.CallOutcome;
import dev.redflag.twins.shared.LibraryObjects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The request context of Quarkus in the calling thread. A rehearsed call gets a new context with
 * the same beans, such as the user, but with its own sessions of Hibernate.
 *
 * @param context null without an active request
 * @param beans the handles of the request's beans
 */
record ArcRequest(@Nullable Object context, List<Object> beans) {
  private static @Nullable Object activeContext() {
    Object container = LibraryObjects.callStatic("io.quarkus.arc.Arc", "container");
    Object context = container == null ? null : Reflective.get(container, "requestContext");
    return (context != null && Reflective.get(context, "isActive").equals(true)) ? context : null;
  }

  /** Returns true if the current thread has a request whose beans this class cannot find. */
  static boolean isUnreadable() {
    Object context = activeContext();
    return context != null
        && LibraryField.REQUEST_BEANS.of(Reflective.get(context, "getState")) == null;
  }

  static ArcRequest ofCurrentThread() {
    Object context = activeContext();
    if (context == null) {
      return new ArcRequest(null, List.of());
    }
    List<Object> beans = handlesOf(context);
    beans.removeIf(
        handle ->
            String.valueOf(Reflective.get(Reflective.get(handle, "getBean"), "getBeanClass"))
                .contains("io.quarkus.hibernate."));
    return new ArcRequest(context, beans);
  }

  /** Returns the store of the current context's beans. Older versions have a map. */
  private static Object storeOf(Object context) {
    return LibraryField.REQUEST_BEANS.require(Reflective.get(context, "getState"));
  }

  private static List<Object> handlesOf(Object context) {
    Object store = storeOf(context);
    return new ArrayList<>(
        store instanceof Map<?, ?> map
            ? map.values()
            : (Collection<?>) Reflective.get(store, "getAllPresent"));
  }

  /** Makes a call in a new context, and destroys only the beans that it has created. */
  @SuppressWarnings("ReferenceEquality") // The same handles are in both contexts.
  CallOutcome around(Supplier<CallOutcome> call) {
    if (context == null) {
      return call.get();
    }
    Reflective.call(context, "activate");
    try {
      Object store = storeOf(context);
      for (Object handle : beans) {
        Object bean = Reflective.get(handle, "getBean");
        if (store instanceof Map) {
          Reflective.call(store, "put", bean, handle);
        } else {
          Supplier<Object> supplier = () -> handle;
          Reflective.call(
              store, "computeIfAbsent", Reflective.get(bean, "getIdentifier"), supplier);
        }
      }
      return call.get();
    } finally {
      handlesOf(context).stream()
          .filter(handle -> beans.stream().noneMatch(shared -> shared == handle))
          .forEach(handle -> Reflective.call(handle, "destroy"));
      Reflective.call(context, "deactivate");
    }
  }
}
