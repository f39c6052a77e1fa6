package dev.redflag.rows.call;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.rows.jdbc.CallOutcome;
import dev.redflag.twins.shared.Hidden;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives one rehearsed call its own JPA sessions, in place of those that a filter or a set-up has
 * put into thread-local variables. Like that filter, it commits after a success.
 */
final class OwnSessions {
  /** By the session of the calling thread, the one that replaces it. */
  private final IdentityHashMap<Object, Object> replacements = new IdentityHashMap<>();

  private final List<Object> transactional = new ArrayList<>();

  /** Returns true for a session, but not for a proxy that finds the one of the current thread. */
  static boolean isSession(@Nullable Object value) {
    return value != null
        && !Proxy.isProxyClass(value.getClass())
        && (Proxies.isA(value, "jakarta.persistence.EntityManager")
            || Proxies.isA(value, "javax.persistence.EntityManager"))
        && !Proxies.isMockOrSpy(value);
  }

  /** Returns a new session of the same factory. It takes no connection until it is used. */
  Object replace(Object session) {
    if (!Reflective.get(session, "isOpen").equals(true)) {
      return session;
    }
    return replacements.computeIfAbsent(
        session,
        key -> {
          Object own =
              Reflective.get(
                  Reflective.get(session, "getEntityManagerFactory"), "createEntityManager");
          if (isActive(session)) {
            transactional.add(own);
          }
          return own;
        });
  }

  private static boolean isActive(Object session) {
    return Reflective.get(Reflective.get(session, "getTransaction"), "isActive").equals(true);
  }

  /** Returns true if the real call will work in a transaction that its thread has open. */
  boolean joinsTransaction() {
    return !transactional.isEmpty();
  }

  /**
   * Writes what the replaced sessions have kept in memory, so that the rehearsed calls can read it.
   */
  void flushReplaced() {
    replacements.keySet().stream()
        .filter(OwnSessions::isActive)
        .forEach(session -> Reflective.call(session, "flush"));
  }

  /** Makes a call inside the transactions of its sessions, and closes them. */
  CallOutcome around(Supplier<CallOutcome> call) {
    try {
      transactional.forEach(
          session -> Reflective.call(Reflective.get(session, "getTransaction"), "begin"));
      CallOutcome outcome = call.get();
      endAll(outcome.succeeded() ? "commit" : "rollback");
      return outcome;
    } finally {
      endAll("rollback");
      openSessions().forEach(session -> Reflective.call(session, "close"));
    }
  }

  private void endAll(String method) {
    openSessions()
        .filter(OwnSessions::isActive)
        .forEach(session -> Reflective.call(Reflective.get(session, "getTransaction"), method));
  }

  /** Includes the sessions that the call has opened for its thread, and left to its caller. */
  private Stream<Object> openSessions() {
    Set<Object> sessions = Collections.newSetFromMap(new IdentityHashMap<>());
    sessions.addAll(replacements.values());
    Hidden.run(
        () ->
            ThreadLocals.ofCurrentThread().values().stream()
                .filter(OwnSessions::isSession)
                .forEach(sessions::add));
    return sessions.stream().filter(session -> Reflective.get(session, "isOpen").equals(true));
  }
}
