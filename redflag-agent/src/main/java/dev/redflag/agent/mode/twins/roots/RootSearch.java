package dev.redflag.agent.mode.twins.roots;

import dev.redflag.analysis.finding.Frames;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.thread.OwnPackages;
import dev.redflag.runtime.thread.Prefixes;
import java.lang.ref.Reference;
import java.lang.ref.SoftReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest paths to some objects from the instances that are meant to be shared, and from
 * the static fields of main code. No path passes a test's object, a mock, a thread or a container.
 * It runs no code of the program.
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

  /** An object, and the last step of its path. A root instance has no field. */
  record Step(Object object, @Nullable Step previous, ReferenceFields.@Nullable Member field) {
    /** Returns the path. It is empty for a root instance. */
    SharedPath path() {
      List<String> names = new ArrayList<>();
      boolean isStatic = false;
      for (Step step = this; step != null; step = step.previous) {
        ReferenceFields.Member member = step.field;
        if (member != null && !member.isOfJdk()) {
          if (names.isEmpty() || !names.get(0).equals(member.name())) {
            names.add(0, member.name());
          }
          isStatic = member.isStatic();
        }
      }
      return new SharedPath(names, isStatic);
    }

    /** Returns the value of the last field that the path shows, such as the map of an entry. */
    Object container() {
      Step step = this;
      while (step.previous != null && (step.field == null || step.field.isOfJdk())) {
        step = step.previous;
      }
      return step.object;
    }

    Object first() {
      return previous == null ? object : previous.first();
    }

    /** Returns true if an object on the path, other than the first, is an instance of a class. */
    boolean passes(String className) {
      for (Step step = this; step.previous != null; step = step.previous) {
        for (Class<?> type = step.object.getClass(); type != null; type = type.getSuperclass()) {
          if (type.getName().equals(className)) {
            return true;
          }
        }
      }
      return false;
    }
  }

  private final CodeRoles roles;
  private final int maxObjects;
  private final IdentityHashMap<Object, @Nullable Step> reached = new IdentityHashMap<>();
  private final Map<Class<?>, Boolean> passable = new HashMap<>();
  private final Queue<Step> frontier = new ArrayDeque<>();

  RootSearch(CodeRoles roles, Roots roots, int maxObjects) {
    this.maxObjects = maxObjects;
    this.roles = roles;
    roots.fixtures().forEach(fixture -> reached.put(fixture, null));
    roots.mocks().forEach(this::excludeMock);
    roots.instances().stream()
        .sorted(Comparator.comparing(instance -> instance.getClass().getName()))
        .forEach(instance -> reach(new Step(instance, null, null)));
    // The fields of instances come first, so that a static field that holds one is not its root.
    for (int left = frontier.size(); left > 0; left--) {
      expand(frontier.remove());
    }
    Stream.of(roots.classes().get())
        .filter(type -> roles.isMain(type.getName()))
        .sorted(Comparator.comparing(Class::getName))
        .forEach(this::addStatics);
  }

  /**
   * Returns how an object is reached, or null if it is not. The search goes only as far as needed.
   */
  @Nullable Step find(Object object) {
    while (!reached.containsKey(object) && !frontier.isEmpty() && !isExhausted()) {
      expand(frontier.remove());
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

  private void addStatics(Class<?> type) {
    for (ReferenceFields.Member field : FIELDS.get(type)) {
      if (field.isStatic()) {
        add(field.valueIn(type), null, field);
      }
    }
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
      reach(new Step(object, previous, field));
    }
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
    return !isOfJvm && !isFramework && !roles.isMockOrTest(type);
  }
}
