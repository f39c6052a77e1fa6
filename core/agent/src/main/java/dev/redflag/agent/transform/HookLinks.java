package dev.redflag.agent.transform;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Makes the hook classes known to a loader before its first class is instrumented. Otherwise the
 * first hook calls {@code loadClass}, and that recurses without end if another agent has made it
 * run the instrumented class. Safe for use by several threads.
 */
@NullMarked
final class HookLinks {
  /** The hooks that a class can call even if its accesses are not checked. */
  private static final List<String> HOOKS =
      List.of(
          "Hook",
          "FastHook",
          "ScheduleHook",
          "ExploreHook",
          "ExploreMemoryHook",
          "ExploreValueHook",
          "ExploreIoHook",
          "ExploreRunHook");

  /** The unnamed modules of the loaders that know the hooks. */
  private static final Set<Module> LINKED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private HookLinks() {}

  static void link(ClassLoader loader) {
    if (LINKED.contains(loader.getUnnamedModule())) {
      return;
    }
    for (String hook : HOOKS) {
      try {
        Class.forName("java.redflag.".concat(hook), false, loader);
      } catch (ClassNotFoundException e) {
        throw new IllegalStateException("its loader does not find Redflag's hooks", e);
      }
    }
    LINKED.add(loader.getUnnamedModule());
  }
}
