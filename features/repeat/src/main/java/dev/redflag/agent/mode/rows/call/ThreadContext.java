package dev.redflag.agent.mode.rows.call;

import dev.redflag.agent.mode.twins.round.LibraryObjects;
import dev.redflag.agent.mode.twins.round.ThreadMocks;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the calling thread has bound for one rehearsed call: its user, request and locale, the
 * project's own thread-local values, and its static mocks. It holds no transaction.
 */
record ThreadContext(Map<ThreadLocal<Object>, @Nullable Object> values, ThreadMocks mocks) {
  private static final List<String> HOLDERS =
      List.of(
          "org.springframework.security.core.context.ThreadLocalSecurityContextHolderStrategy",
          "org.springframework.web.context.request.RequestContextHolder",
          "org.springframework.context.i18n.LocaleContextHolder");

  private static final List<String> RESOURCES =
      List.of(
          "java.sql.Connection", "org.hibernate.Session", "org.apache.ibatis.session.SqlSession");

  /**
   * Copies the context of the current thread. The hooks are off.
   *
   * @param ofProject the project's classes that may have a static thread-local variable
   */
  @SuppressWarnings("unchecked") // Each value returns to the variable that it came from.
  static ThreadContext capture(Collection<String> ofProject, ArgumentCopies copies) {
    Map<ThreadLocal<Object>, @Nullable Object> values = new HashMap<>();
    Stream.concat(HOLDERS.stream(), ofProject.stream())
        .flatMap(holder -> LibraryObjects.staticsOf(holder).stream())
        .forEach(
            constant -> {
              if (constant instanceof ThreadLocal<?> local
                  && local.get() != null
                  && RESOURCES.stream().noneMatch(type -> Proxies.isA(local.get(), type))) {
                values.put((ThreadLocal<Object>) local, copies.of(local.get()));
              }
            });
    return new ThreadContext(values, ThreadMocks.ofCurrentThread().snapshot());
  }

  /** Binds the context to the current thread. The hooks are off. */
  void bind() {
    values.forEach(ThreadLocal::set);
    mocks.applyInCurrentThread();
  }
}
