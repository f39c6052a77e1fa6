package dev.redflag.agent.context;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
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
          RaceClass.DOUBLE_CHECKED_LOCKING);

  private final ProgramClasses classes;
  private final Map<String, ThreadSafety> known = new HashMap<>();

  /** The classes, among those that the project calls, in which such a cache has raced. */
  private final Set<String> caching = new HashSet<>();

  /** The classes, among those that the project calls, whose misuse was found. */
  private final Set<String> misused = new HashSet<>();

  LibraryMisuse(ProgramClasses classes) {
    this.classes = classes;
  }

  boolean explains(Finding finding, AccessPath current, AccessPath earlier) {
    if (finding.kind() == Finding.Kind.STATIC
        || current.projectFrame() == null
        || current.jar() == null
        || (earlier.projectFrame() == null && !earlier.isTruncated())) {
      return false;
    }
    Set<ThreadSafety> signs = EnumSet.noneOf(ThreadSafety.class);
    for (AccessPath path : List.of(current, earlier)) {
      path.libraryClasses().forEach(name -> signs.add(safetyOf(name)));
    }
    List<String> path = current.libraryClasses();
    String called = path.get(path.size() - 1);
    boolean unsafe =
        safetyOf(called) == ThreadSafety.DECLARED_UNSAFE
            || (!signs.contains(ThreadSafety.INTENDED) && !isCaching(finding, called));
    if (unsafe && comesFromProject(finding, current) && !earlier.usesLibraryStatic()) {
      misused.add(called);
      return true;
    }
    return false;
  }

  /** Returns true if the class that the project calls says that threads must not share it. */
  boolean isDeclaredUnsafe(AccessPath path) {
    List<String> library = path.libraryClasses();
    return safetyOf(library.get(library.size() - 1)) == ThreadSafety.DECLARED_UNSAFE;
  }

  /** A race on a cached object's fields always follows the race on the reference to that object. */
  private boolean isCaching(Finding finding, String called) {
    if (misused.contains(called)) {
      return false;
    }
    if (INTERNAL_CACHING.contains(finding.raceClass())) {
      caching.add(called);
      return true;
    }
    return finding.raceClass() == RaceClass.UNSAFE_PUBLICATION && caching.contains(called);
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
