package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.repeat.shared.LibraryObjects;
import dev.redflag.repeat.shared.ThreadMocks;
import org.jspecify.annotations.Nullable;

/** Looks through the objects that Spring, Mockito and the JDK put in place of others. */
final class Proxies {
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
  static @Nullable Object targetOf(Object object) {
    if (!isA(object, "org.springframework.aop.framework.Advised")) {
      return object;
    }
    Object source = Reflective.get(object, "getTargetSource");
    Object target =
        Reflective.get(source, "isStatic").equals(true)
            ? Reflective.call(source, "getTarget")
            : null;
    return target == null ? null : targetOf(target);
  }

  /** Returns true for a mock or a spy of Mockito. */
  static boolean isMockOrSpy(Object object) {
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
