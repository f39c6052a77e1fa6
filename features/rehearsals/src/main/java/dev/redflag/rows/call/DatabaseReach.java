package dev.redflag.rows.call;

import dev.redflag.agent.mode.libraries.LibraryField;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.twins.shared.CodeRoles;
import dev.redflag.twins.shared.LibraryObjects;
import dev.redflag.twins.shared.ObjectFields;
import java.lang.annotation.Annotation;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the code and the objects whether a call can reach an SQL database. Only such calls
 * are rehearsed, so that no other side effect repeats needlessly. A call on an object in a field is
 * followed into that object, and ends at a mock or a fake. Callers have the hooks off.
 */
public final class DatabaseReach {
  /**
   * The types through which code uses a database, and the classes behind generated repositories.
   */
  private static final Prefixes ACCESS =
      Prefixes.of(
          "java.sql.Connection",
          "java.sql.DriverManager",
          "java.sql.Statement",
          "java.sql.PreparedStatement",
          "javax.sql.DataSource",
          "javax.sql.XA",
          "io.agroal.api.AgroalDataSource",
          "io.quarkus.hibernate.orm.panache.",
          "javax.persistence.EntityManager",
          "jakarta.persistence.EntityManager",
          "org.hibernate.Session",
          "org.hibernate.StatelessSession",
          "org.springframework.jdbc.",
          "org.springframework.orm.",
          "org.springframework.data.jpa.repository.support.",
          "org.springframework.data.jdbc.",
          "org.springframework.data.envers.",
          "org.apache.ibatis.",
          "org.mybatis.",
          "com.baomidou.",
          "tk.mybatis.",
          "org.jooq.",
          "org.jdbi.",
          "com.querydsl.jpa.",
          "com.querydsl.sql.",
          "org.apache.commons.dbutils.",
          "org.sql2o.",
          "com.j256.ormlite.",
          "io.ebean.",
          "org.jetbrains.exposed.");

  /** A session keeps rehearsed objects in memory, and would write them later. */
  private static final List<String> SESSIONS =
      List.of(
          "org.hibernate.internal.SessionImpl",
          "org.eclipse.persistence.internal.jpa.EntityManagerImpl",
          "org.apache.ibatis.session.defaults.DefaultSqlSession");

  /** The calls that use another connection than that of a transaction which Spring has open. */
  private static final Pattern OWN_TRANSACTION =
      Pattern.compile(
          "(java\\.sql\\.DriverManager|.*DataSource)\\.getConnection\\(.*"
              + "|.*\\.(createEntityManager|open(Stateless)?Session|setPropagationBehavior\\w*)\\(.*");

  /** The calls that answer a request of JAX-RS, or consume its body. */
  private static final Pattern EXCHANGE =
      Pattern.compile(
          ".*\\.(\\w*ServletResponse|AsyncResponse|SseEventSink|EntityPart|multipart\\.\\w+)\\..*"
              + "|.*Request\\w*\\.(getInputStream|getReader|getParts?|getEntityStream|readEntity|startAsync)\\(.*");

  private static final int MAX_METHODS = 3_000;
  private static final int MAX_ELEMENTS = 50;

  /** A method, and the objects on which its calls may be made. */
  private record Visit(MethodCalls code, @Nullable Object self, List<Object> known) {}

  private final Predicate<Class<?>> isFollowed;
  private final Deque<Visit> pending = new ArrayDeque<>();
  private final IdentityHashMap<MethodCalls, Set<@Nullable Object>> visited =
      new IdentityHashMap<>();

  boolean usesDatabase;
  boolean holdsSession;

  /** Whether it calls a transactional method on an object that no container has prepared. */
  boolean bypassesTransaction;

  /** Whether it may start a transaction beside one that is open. */
  boolean startsOwnTransaction;

  /** Whether it answers the current request itself, or reads its body. */
  boolean usesExchange;

  /** The classes whose code it runs, and the objects that this code knows. */
  final Set<Object> holders = Collections.newSetFromMap(new IdentityHashMap<>());

  private DatabaseReach(Predicate<Class<?>> isFollowed) {
    this.isFollowed = isFollowed;
  }

  /** Follows a call, whose receiver is null if the method is static. */
  static DatabaseReach of(
      CodeRoles roles, MethodCalls code, @Nullable Object self, List<Object> arguments) {
    DatabaseReach reach = new DatabaseReach(type -> roles.isWrittenMain(type.getName()));
    reach.add(code, self, arguments);
    reach.walk();
    return reach;
  }

  private void add(MethodCalls code, @Nullable Object self, List<Object> ofCaller) {
    if (visited.size() < MAX_METHODS
        && visited
            .computeIfAbsent(code, key -> Collections.newSetFromMap(new IdentityHashMap<>()))
            .add(self)) {
      Set<Object> known = Collections.newSetFromMap(new IdentityHashMap<>());
      LibraryObjects.staticsOf(code.owner().getName()).forEach(value -> addValue(known, value));
      if (self == null || visited.size() == 1) {
        known.addAll(ofCaller); // They may be its arguments, or those of its constructor.
      }
      if (self != null) {
        known.add(self);
        ObjectFields.referencesOf(self.getClass())
            .forEach(field -> addValue(known, ObjectFields.get(self, field)));
      }
      holders.add(code.owner());
      holders.addAll(known);
      pending.add(new Visit(code, self, List.copyOf(known)));
    }
  }

  private static void addValue(Set<Object> known, @Nullable Object value) {
    Object container = value instanceof Map<?, ?> map ? map.values() : value;
    if (value != null && value.getClass().getClassLoader() != null) {
      known.add(value);
    } else if (container instanceof Collection<?> elements) {
      try {
        elements.stream().filter(Objects::nonNull).limit(MAX_ELEMENTS).forEach(known::add);
      } catch (RuntimeException e) {
        // Another thread changes the collection, so it is no fixed list of collaborators.
      }
    }
  }

  private void walk() {
    while (!pending.isEmpty()) {
      Visit visit = pending.remove();
      for (MethodCalls.Call call : visit.code.calls()) {
        boolean isJdk = call.owner().startsWith("java.") && !ACCESS.match(call.owner());
        Class<?> owner = isJdk ? null : load(call.owner(), visit.code.owner());
        if (owner != null) {
          if (!isFollowed.test(owner)) {
            String name = call.owner() + '.' + call.signature();
            startsOwnTransaction |= OWN_TRANSACTION.matcher(name).matches();
            usesExchange |= EXCHANGE.matcher(name).matches();
          }
          follow(visit, call, owner);
        }
      }
    }
  }

  private static @Nullable Class<?> load(String name, Class<?> near) {
    try {
      return Class.forName(name, false, near.getClassLoader());
    } catch (ClassNotFoundException | LinkageError e) {
      return null;
    }
  }

  private void follow(Visit visit, MethodCalls.Call call, Class<?> owner) {
    boolean isOwn = owner.isInstance(visit.self) && !call.signature().startsWith("<");
    List<Object> receivers =
        call.isVirtual() ? visit.known.stream().filter(owner::isInstance).toList() : List.of();
    for (Object receiver : receivers) {
      followInto(receiver, call, visit);
    }
    if (receivers.isEmpty()) {
      MethodCalls code = MethodCalls.find(owner, call.signature(), isFollowed);
      if (code != null) {
        add(code, isOwn ? visit.self : null, visit.known);
      } else {
        usesDatabase |=
            ACCESS.match(call.owner())
                || ((isOwn || !call.isVirtual()) && isFollowed.test(owner) && extendsAccess(owner));
      }
    }
  }

  @SuppressWarnings("ReferenceEquality") // The question is whether there is a proxy.
  private void followInto(Object receiver, MethodCalls.Call call, Visit visit) {
    Object target = Proxies.targetOf(receiver);
    if (target == null || (Proxies.isMockOrSpy(target) && !Proxies.isSpy(target))) {
      return;
    }
    MethodCalls code = MethodCalls.find(target.getClass(), call.signature(), isFollowed);
    if (code != null) {
      add(code, target, List.of());
      Annotation mark = TransactionMarks.of(target.getClass(), call.signature());
      startsOwnTransaction |= target != receiver && SpringTransactions.suspends(mark);
      bypassesTransaction |=
          target == receiver
              && target != visit.self
              && target.getClass() == code.owner()
              && mark != null;
    }
    if (code == null || code.owner().isInterface()) {
      Object behind =
          Proxy.isProxyClass(target.getClass()) ? Proxy.getInvocationHandler(target) : target;
      Object session = Objects.requireNonNullElse(LibraryField.MAPPER_SESSION.of(behind), behind);
      holdsSession |= SESSIONS.stream().anyMatch(type -> Proxies.isA(session, type));
      usesDatabase |= extendsAccess(behind.getClass());
      startsOwnTransaction |= SpringTransactions.suspends(behind);
    }
  }

  private static boolean extendsAccess(Class<?> type) {
    return ACCESS.match(type.getName())
        || MethodCalls.supertypesOf(type).anyMatch(DatabaseReach::extendsAccess);
  }
}
