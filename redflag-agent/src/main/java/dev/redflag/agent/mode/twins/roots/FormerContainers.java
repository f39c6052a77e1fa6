package dev.redflag.agent.mode.twins.roots;

import java.util.IdentityHashMap;
import java.util.function.Supplier;

/**
 * Notes which collection holds a JDK object when it races. The product may remove it before the
 * test ends, as it does with the list of the callers that wait for one answer. Safe for use by
 * several threads.
 */
final class FormerContainers {
  /** The racing thread searches while the test runs, so a test gets few and short searches. */
  private static final int MAX_SEARCHES = 4;

  private static final int MAX_OBJECTS = 5_000;

  private final CodeRoles roles;
  private final Supplier<Roots> roots;
  private final IdentityHashMap<Object, Object> containers = new IdentityHashMap<>();

  FormerContainers(CodeRoles roles, Supplier<Roots> roots) {
    this.roles = roles;
    this.roots = roots;
  }

  /** Looks for the container of an object. This can load classes, so it holds no lock. */
  void note(Object object) {
    synchronized (this) {
      if (containers.size() >= MAX_SEARCHES || containers.containsKey(object)) {
        return;
      }
      containers.put(object, object);
    }
    RootSearch.Step step = new RootSearch(roles, roots.get(), MAX_OBJECTS).find(object);
    if (step != null) {
      synchronized (this) {
        containers.put(object, step.container());
      }
    }
  }

  /** Returns the container that was noted for an object, or else the object. */
  synchronized Object of(Object object) {
    return containers.getOrDefault(object, object);
  }
}
