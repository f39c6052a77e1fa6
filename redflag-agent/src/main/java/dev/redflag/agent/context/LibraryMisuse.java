package dev.redflag.agent.context;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.tree.ClassNode;

/**
 * Decides whether a race in a library's code occurred because the project shared one of the
 * library's non-thread-safe objects.
 *
 * <p>That is so if the project's code leads to both accesses, and no library class on the way shows
 * any sign of being written for several threads. Not safe for use by several threads.
 */
final class LibraryMisuse {
  /** Patterns by which an object that looks immutable from outside caches a value. */
  private static final Set<RaceClass> INTERNAL_CACHING =
      EnumSet.of(
          RaceClass.RACY_SINGLE_CHECK,
          RaceClass.LAZY_INITIALIZATION,
          RaceClass.DOUBLE_CHECKED_LOCKING,
          RaceClass.UNSAFE_PUBLICATION);

  private final ProgramClasses classes;
  private final Map<String, ThreadSafety> known = new HashMap<>();

  LibraryMisuse(ProgramClasses classes) {
    this.classes = classes;
  }

  boolean explains(Finding finding, AccessPath current, AccessPath earlier) {
    if (finding.kind() == Finding.Kind.STATIC
        || current.projectFrame() == null
        || (earlier.projectFrame() == null && !earlier.isTruncated())) {
      return false;
    }
    Set<ThreadSafety> signs = EnumSet.noneOf(ThreadSafety.class);
    for (AccessPath path : List.of(current, earlier)) {
      path.libraryClasses().forEach(name -> signs.add(safetyOf(name)));
    }
    boolean unsafe =
        declaresUnsafe(current)
            || (!signs.contains(ThreadSafety.INTENDED)
                && !INTERNAL_CACHING.contains(finding.raceClass()));
    return unsafe && comesFromProject(finding, current) && !earlier.usesLibraryStatic();
  }

  /** Returns true if the class that the project calls is annotated as not thread-safe. */
  private boolean declaresUnsafe(AccessPath path) {
    List<String> names = path.libraryClasses();
    return !names.isEmpty()
        && safetyOf(names.get(names.size() - 1)) == ThreadSafety.DECLARED_UNSAFE;
  }

  private static boolean comesFromProject(Finding finding, AccessPath path) {
    if (path.usesLibraryStatic()) {
      return false;
    }
    // A static method can only be given the object; it must not have taken it from a field.
    return !path.entersStatically()
        || (finding.kind() != Finding.Kind.FIELD && path.holderAtAccess() == null);
  }

  /** A class that cannot be read gets the benefit of the doubt. */
  private ThreadSafety safetyOf(String className) {
    ThreadSafety safety = known.get(className);
    if (safety == null) {
      ClassNode code = classes.classFile(className);
      safety = code == null ? ThreadSafety.INTENDED : ThreadSafety.of(code);
      if (safety == ThreadSafety.NO_SIGN && code != null && code.superName != null) {
        String parent = code.superName.replace('/', '.');
        safety = classes.locationOf(parent) == null ? safety : safetyOf(parent);
      }
      known.put(className, safety);
    }
    return safety;
  }
}
