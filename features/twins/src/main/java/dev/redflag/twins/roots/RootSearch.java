package dev.redflag.twins.roots;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import dev.redflag.twins.shared.CodeRoles;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest paths to some objects from the instances that are meant to be shared, and from
 * the static fields of main code. No path passes a test's object, a mock, a thread, a container, or
 * a bean of one request. It runs no code of the program.
 */
final class RootSearch {

  private static final ReferenceFields FIELDS = new ReferenceFields();

  /** These hold everything that was ever registered with them. */
  private static final Prefixes CONTAINERS =
      Prefixes.of(
          "org.springframework.beans.",
          "org.springframework.context.",
          "org.springframework.boot.",
          "org.springframework.web.context.",
          "org.springframework.test.",
          "org.springframework.mock.",
          "org.springframework.aop.framework.",
          "org.springframework.orm.",
          "org.hibernate.internal.SessionFactoryImpl",
          "com.zaxxer.hikari.HikariDataSource",
          "com.google.inject.",
          "io.quarkus.",
          "io.micronaut.context.",
          "org.jboss.weld.",
          "org.apache.webbeans.",
          "org.apache.catalina.",
          "ch.qos.logback.",
          "org.apache.logging.",
          "org.apache.log4j.",
          "java.util.logging.",
          "jdk.internal.ref.",
          "java.lang.ref.ReferenceQueue");

  /**
   * An object, and the last step of its path. A root instance has no field.
   *
   * @param isSupplied whether the path passes an object that the test has supplied
   */
  record Step(
      Object object,
      @Nullable Step previous,
      ReferenceFields.@Nullable Member field,
      boolean isSupplied) {
    /** Returns the fields of the path, the root first. A root instance has none. */
    List<String> fields() {
      List<String> names = new ArrayList<>();
      for (Step step = this; step != null; step = step.previous) {
        ReferenceFields.Member member = step.field;
        if (member != null
            && !member.isOfJdk()
            && (names.isEmpty() || !names.get(0).equals(member.name()))) {
          names.add(0, member.name());
        }
      }
      return names;
    }

    Step first() {
      Step step = this;
      while (step.previous != null) {
        step = step.previous;
      }
      return step;
    }

    boolean isStatic() {
      return first().field != null;
    }

    /** Returns true if the path passes no collection or array. */
    boolean passesOnlyFields() {
      for (Step step = this; step.previous != null; step = step.previous) {
        if (step.field == null || step.field.isOfJdk()) {
          return false;
        }
      }
      return true;
    }

    /** Returns true if an object on the path, other than the first, is an instance of a class. */
    boolean passes(String className) {
      for (Step step = this; step.previous != null; step = step.previous) {
        if (step.isInstanceOf(className)) {
          return true;
        }
      }
      return false;
    }

    /** Returns true if any object on the path is an instance of a class. */
    boolean includes(String className) {
      return passes(className) || first().isInstanceOf(className);
    }

    private boolean isInstanceOf(String className) {
      return Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass)
          .anyMatch(type -> type.getName().equals(className));
    }
  }

  private final MainCode code;
  private final CodeRoles roles;
  private final int maxObjects;
  private final IdentityHashMap<Object, @Nullable Step> reached = new IdentityHashMap<>();
  private final Map<Class<?>, Boolean> passable = new HashMap<>();
  private final Queue<Step> frontier = new ArrayDeque<>();

  private final Set<Object> fixtures = Collections.newSetFromMap(new IdentityHashMap<>());

  /** The values of the static fields of tests. */
  private final Set<Object> constants = Collections.newSetFromMap(new IdentityHashMap<>());

  /** They are searched last, so that any path which the application has comes first. */
  private final Queue<Object> arguments;

  RootSearch(MainCode code, Roots roots, int maxObjects) {
    this.maxObjects = maxObjects;
    this.code = code;
    this.arguments = new ArrayDeque<>(roots.arguments());
    this.roles = code.roles;
    fixtures.addAll(roots.fixtures());
    List<Class<?>> classes = code.projectClasses();
    constants.addAll(code.staticsOfTests(classes));
    roots.mocks().forEach(this::excludeMock);
    roots.instances().stream()
        .sorted(Comparator.comparing(instance -> instance.getClass().getName()))
        .forEach(instance -> reach(new Step(instance, null, null, false)));
    // The fields of instances come first, so that a static field that holds one is not its root.
    for (int left = frontier.size(); left > 0; left--) {
      expand(frontier.remove());
    }
    for (Class<?> type : classes) {
      if (roles.isMain(type.getName())) {
        staticsOf(type).forEach(field -> add(field.valueIn(type), null, field));
      }
    }
  }

  /**
   * Returns how an object is reached, or null if it is not. The search goes only as far as needed.
   */
  @Nullable Step find(Object object) {
    while (!reached.containsKey(object)
        && !(frontier.isEmpty() && arguments.isEmpty())
        && !isExhausted()) {
      if (frontier.isEmpty()) {
        reach(new Step(arguments.remove(), null, null, true));
      } else {
        expand(frontier.remove());
      }
    }
    return reached.get(object);
  }

  /** Returns true if the search has stopped at its limit, so that it may have missed a path. */
  boolean isExhausted() {
    return reached.size() >= maxObjects;
  }

  /** A spy is a shallow copy, which uses the parts of its original without that object's lock. */
  private void excludeMock(Object mock) {
    reached.put(mock, null);
    forEachField(mock, field -> reached.put(field.valueIn(mock), null));
  }

  static Stream<ReferenceFields.Member> staticsOf(Class<?> type) {
    return FIELDS.get(type).stream().filter(ReferenceFields.Member::isStatic);
  }

  private void expand(Step step) {
    if (step.object instanceof Object[] elements) {
      for (Object element : elements) {
        add(element, step, null);
      }
    } else {
      forEachField(step.object, field -> add(field.valueIn(step.object), step, field));
    }
  }

  private static void forEachField(Object object, Consumer<ReferenceFields.Member> action) {
    for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
      if (type == Reference.class && !(object instanceof SoftReference)) {
        return;
      }
      for (ReferenceFields.Member field : FIELDS.get(type)) {
        if (!field.isStatic()) {
          action.accept(field);
        }
      }
    }
  }

  private void add(
      @Nullable Object object, @Nullable Step previous, ReferenceFields.@Nullable Member field) {
    if (object != null && passable.computeIfAbsent(object.getClass(), this::isPassable)) {
      reach(new Step(object, previous, field, isSupplied(object, previous, field)));
    }
  }

  /**
   * An object of main code that a field holds is a collaborator, which the application has too. In
   * a collection, it is the test's data. A test may also have read it from a static field of main
   * code.
   */
  private boolean isSupplied(
      Object object, @Nullable Step previous, ReferenceFields.@Nullable Member field) {
    boolean isOfJdk = object.getClass().getClassLoader() == null;
    boolean isFixture = fixtures.contains(object);
    if ((previous != null && previous.isSupplied) || (isOfJdk && isFixture)) {
      return true;
    }
    return (isFixture || constants.contains(object))
        && (isOfJdk || field == null || field.isOfJdk())
        && previous != null
        && !previous.isStatic();
  }

  private void reach(Step step) {
    if (!reached.containsKey(step.object)) {
      reached.put(step.object, step);
      frontier.add(step);
    }
  }

  private boolean isPassable(Class<?> type) {
    String name = type.getName();
    boolean isOfJvm =
        Stream.of(
                String.class,
                Class.class,
                ClassLoader.class,
                Module.class,
                ThreadGroup.class,
                Thread.class)
            .anyMatch(stop -> stop.isAssignableFrom(type));
    boolean isFramework =
        !roles.isMain(name)
            && (CONTAINERS.match(name) || Frames.isTool(name) || OwnPackages.contains(name));
    return !isOfJvm && !isFramework && !roles.isMockOrTest(type) && !code.hasScopedProxy(type);
  }
}
