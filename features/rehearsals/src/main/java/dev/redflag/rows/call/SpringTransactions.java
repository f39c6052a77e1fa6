package dev.redflag.rows.call;

import static dev.redflag.twins.shared.LibraryObjects.callStatic;
import static dev.redflag.twins.shared.SpringBindings.TRANSACTIONS;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.twins.shared.LibraryObjects;
import dev.redflag.twins.shared.SpringBindings;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a rehearsed call the session and the transaction that it would have in production, where
 * the test's thread has provided them instead. Without Spring, it does nothing.
 *
 * @param sessions the holders of JPA's sessions in the test's thread, by their factory
 * @param manager the transaction manager of the test, if the test has a transaction
 */
record SpringTransactions(
    Map<Object, Object> sessions, boolean isActive, @Nullable Object manager) {
  private static final String SESSION_HOLDER = "org.springframework.orm.jpa.EntityManagerHolder";

  static SpringTransactions ofCurrentThread() {
    Map<Object, Object> sessions = new HashMap<>();
    if (callStatic(TRANSACTIONS, "getResourceMap") instanceof Map<?, ?> resources) {
      resources.forEach(
          (key, holder) -> {
            if (Proxies.isA(holder, SESSION_HOLDER)) {
              sessions.put(key, holder);
            }
          });
    }
    Object ofTest =
        callStatic(
            "org.springframework.test.context.transaction.TransactionContextHolder",
            "getCurrentTransactionContext");
    return new SpringTransactions(
        sessions,
        Boolean.TRUE.equals(callStatic(TRANSACTIONS, "isActualTransactionActive")),
        ofTest == null ? null : LibraryField.TEST_TRANSACTION_MANAGER.of(ofTest));
  }

  /** Returns true for an annotation or a template that suspends a transaction which is open. */
  static boolean suspends(@Nullable Object definition) {
    boolean isDefinition =
        definition instanceof Annotation
            || Proxies.isA(
                definition, "org.springframework.transaction.support.DefaultTransactionDefinition");
    return isDefinition
        && String.valueOf(definition).matches("(?s).*(REQUIRES_NEW|NOT_SUPPORTED).*");
  }

  static boolean isReadOnly(Annotation transactional) {
    return Reflective.declared(transactional.annotationType(), "readOnly", 0) != null
        && Reflective.get(transactional, "readOnly").equals(true);
  }

  /** Writes what the test's session has kept in memory, so that the rehearsed calls can read it. */
  void flush() {
    if (isActive
        && !Boolean.TRUE.equals(callStatic(TRANSACTIONS, "isCurrentTransactionReadOnly"))) {
      sessions
          .values()
          .forEach(holder -> Reflective.call(Reflective.get(holder, "getEntityManager"), "flush"));
    }
  }

  /** Returns true if the application keeps a session open for the current request. */
  boolean opensSessionInView() {
    Object request = callStatic(SpringBindings.REQUEST, "getRequestAttributes");
    // Spring marks a request that finds the session of a test, and so opens none itself.
    return !isActive
        || (request != null
            && Stream.of((String[]) Reflective.get(request, "getAttributeNames", 0))
                .anyMatch(name -> name.endsWith(".PARTICIPATE")));
  }

  /** Makes a call with a new session of each factory. */
  @Nullable Object callInView(Supplier<@Nullable Object> call) {
    List<Object> opened = new ArrayList<>();
    try {
      for (Object factory : sessions.keySet()) {
        Object session = Reflective.get(factory, "createEntityManager");
        opened.add(session);
        callStatic(TRANSACTIONS, "bindResource", factory, create(SESSION_HOLDER, session));
      }
      return call.get();
    } finally {
      opened.forEach(session -> Reflective.call(session, "close"));
    }
  }

  /** Returns a proxy that applies {@code @Transactional} to a service that the test has built. */
  Object transactional(Object service) {
    Object advice = create("org.springframework.transaction.interceptor.TransactionInterceptor");
    Reflective.call(advice, "setTransactionManager", manager);
    Reflective.call(
        advice,
        "setTransactionAttributeSource",
        create("org.springframework.transaction.annotation.AnnotationTransactionAttributeSource"));
    Object factory = create("org.springframework.aop.framework.ProxyFactory");
    Reflective.call(factory, "setTarget", service);
    Reflective.call(factory, "setProxyTargetClass", true);
    Reflective.call(factory, "addAdvice", advice);
    return Reflective.get(factory, "getProxy");
  }

  private static Object create(String type, Object... arguments) {
    try {
      return Stream.of(Objects.requireNonNull(LibraryObjects.find(type), type).getConstructors())
          .filter(constructor -> constructor.getParameterCount() == arguments.length)
          .findFirst()
          .orElseThrow()
          .newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of Spring is not supported", e);
    }
  }
}
