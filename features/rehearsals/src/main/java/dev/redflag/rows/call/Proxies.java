package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.LibraryObjects;
import dev.redflag.twins.shared.ThreadMocks;
import org.jspecify.annotations.Nullable;

/** Looks through the objects that Spring, Quarkus, Mockito and the JDK put in place of others. */
public final class Proxies {
  private Proxies() {}

  /** Returns true if an object is an instance of a library's type, which need not be present. */
  static boolean isA(@Nullable Object object, String type) {
    Class<?> known = LibraryObjects.find(type);
    return known != null && known.isInstance(object);
  }

  /**
   * Returns the bean behind a proxy of Spring, or else the object itself. Returns null if the proxy
   * chooses its bean for each call, because asking for it could create it.
   */
  public static @Nullable Object targetOf(Object object) {
    if (isA(object, "io.quarkus.arc.ClientProxy")) {
      return instanceBehind(object);
    } else if (!isA(object, "org.springframework.aop.framework.Advised")) {
      return object;
    }
    Object source = Reflective.get(object, "getTargetSource");
    Object target =
        Reflective.get(source, "isStatic").equals(true)
            ? Reflective.call(source, "getTarget")
            : null;
    return target == null ? null : targetOf(target);
  }

  /** Returns the bean behind a proxy of Quarkus, or the proxy if that bean does not exist yet. */
  private static Object instanceBehind(Object proxy) {
    if (isA(proxy, "io.quarkus.arc.impl.Mockable")) {
      Object mock = Reflective.field(proxy, "mock");
      if (mock != null) {
        return mock;
      }
    }
    Object bean = Reflective.get(proxy, "arc_bean");
    Object container = LibraryObjects.callStatic("io.quarkus.arc.Arc", "container");
    Object context =
        container == null
            ? null
            : Reflective.call(container, "getActiveContext", Reflective.get(bean, "getScope"));
    Object instance = context == null ? null : Reflective.call(context, "get", bean);
    return instance == null ? proxy : instance;
  }

  /** Returns true for a mock or a spy of Mockito. */
  public static boolean isMockOrSpy(Object object) {
    return askMockito("isMock", object);
  }

  static boolean isSpy(Object object) {
    return askMockito("isSpy", object);
  }

  private static boolean askMockito(String question, Object object) {
    return !(object instanceof Class)
        && Boolean.TRUE.equals(LibraryObjects.callStatic(ThreadMocks.MOCK_UTIL, question, object));
  }
}
