package dev.redflag.rows.call;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.twins.shared.LibraryObjects;
import dev.redflag.twins.shared.ObjectFields;
import dev.redflag.twins.shared.SpringBindings;
import dev.redflag.twins.shared.ThreadMocks;
import java.security.PrivilegedAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/**
 * What the calling thread has bound for one rehearsed call: its user, request and locale, the
 * project's own thread-local values, and its static mocks. It holds no transaction and no session
 * of that thread.
 */
record ThreadContext(
    Map<ThreadLocal<Object>, @Nullable Object> values,
    ThreadMocks mocks,
    @Nullable Subject subject) {
  private static final List<String> HOLDERS =
      List.of(
          SpringBindings.USER,
          SpringBindings.REQUEST,
          "org.springframework.context.i18n.LocaleContextHolder");

  private static final List<String> RESTEASY_HOLDERS =
      List.of(
          "org.jboss.resteasy.core.ResteasyContext",
          "org.jboss.resteasy.spi.ResteasyProviderFactory");

  private static final List<String> RESOURCES =
      List.of(
          "java.sql.Connection", "org.hibernate.Session", "org.apache.ibatis.session.SqlSession");

  /**
   * Copies the context of the current thread. The hooks are off.
   *
   * @param ofProject the project's classes that may have a static thread-local variable
   * @param holders the project's objects that the call reaches, whose fields may be such variables
   */
  static ThreadContext capture(
      Collection<String> ofProject, List<Object> holders, ArgumentCopies copies) {
    Map<ThreadLocal<Object>, @Nullable Object> values = new HashMap<>();
    Stream.concat(HOLDERS.stream(), ofProject.stream())
        .flatMap(holder -> LibraryObjects.threadLocalsOf(holder).entrySet().stream())
        .filter(bound -> !isUnusable(bound.getValue()))
        .forEach(bound -> values.put(bound.getKey(), copies.ofThreadLocal(bound.getValue())));
    Set<Object> inFields = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Object holder : holders) {
      if (!(holder instanceof Class)) {
        ObjectFields.referencesOf(holder.getClass())
            .forEach(field -> inFields.add(ObjectFields.get(holder, field)));
      }
    }
    ThreadLocals.ofCurrentThread()
        .forEach(
            (local, value) -> {
              if (Proxies.isA(value, "org.glassfish.jersey.process.internal.RequestContext")) {
                values.put(local, value);
              } else if (!isUnusable(value)
                  && (inFields.contains(local) || OwnSessions.isSession(value))) {
                values.put(local, copies.ofThreadLocal(value));
              }
            });
    addRequestScopes(values);
    return new ThreadContext(
        values, ThreadMocks.ofCurrentThread().unobservedSnapshot(), currentSubject());
  }

  private static @Nullable Subject currentSubject() {
    try {
      return (Subject) Subject.class.getMethod("current").invoke(null);
    } catch (ReflectiveOperationException e) {
      return null; // JDK 17 lacks the method, but its new threads inherit the subject.
    }
  }

  private static boolean isUnusable(Object value) {
    return !OwnSessions.isSession(value)
        && RESOURCES.stream().anyMatch(type -> Proxies.isA(value, type));
  }

  /** Adds the variables through which the proxies in a JAX-RS resource find the current request. */
  @SuppressWarnings("unchecked") // Each value returns to the variable that it came from.
  private static void addRequestScopes(Map<ThreadLocal<Object>, @Nullable Object> values) {
    for (String holder : RESTEASY_HOLDERS) {
      for (Object constant : LibraryObjects.staticsOf(holder)) {
        if (LibraryField.REQUEST_STACK.of(constant) instanceof ThreadLocal<?> local
            && local.get() instanceof List<?> stack) {
          values.put((ThreadLocal<Object>) local, new ArrayList<>(stack));
        }
      }
    }
  }

  /** Binds the context to the current thread. The hooks are off. */
  void bind() {
    values.forEach(ThreadLocal::set);
    mocks.applyInCurrentThread();
  }

  /** Returns a call that runs as the user that JAAS had authenticated, if there was one. */
  @SuppressWarnings("removal") // JDK 17 lacks Subject.callAs.
  <T> Supplier<T> asSubject(Supplier<T> call) {
    return subject == null ? call : () -> Subject.doAs(subject, (PrivilegedAction<T>) call::get);
  }
}
