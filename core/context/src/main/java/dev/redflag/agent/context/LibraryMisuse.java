package dev.redflag.agent.context;

import dev.redflag.analysis.finding.Classifier;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.race.SharedPath;
import dev.redflag.runtime.site.Site;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/**
 * Decides whether a race in a library's code occurred because the project shared one of the
 * library's non-thread-safe objects.
 *
 * <p>That is so if the project's code leads to both accesses, the library has not shared the object
 * itself, and no object that {@linkplain Custody keeps} the location shows a sign of being written
 * for several threads. Not safe for use by several threads.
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

  /** Returns true if the project is to blame. */
  boolean explains(Finding finding, AccessPath current, AccessPath earlier, RaceRecord race) {
    SharedPath shared = race.sharedPath();
    if (finding.kind() == Finding.Kind.STATIC
        || current.causeInProject() == null
        || current.jar() == null
        || (earlier.causeInProject() == null
            && (!earlier.isTruncated() || earlier.isInThreadOfLibrary()))) {
      return false;
    }
    String called = sharedClass(current);
    if (current.callsInheritedPart()
        || (shared != null && !current.entersStatically() && !isShared(called, finding, shared))) {
      return false;
    }
    boolean unsafe =
        safetyOf(called) == ThreadSafety.DECLARED_UNSAFE
            || (!promisesSafety(current)
                && !promisesSafety(earlier)
                && !isCaching(finding, race, called));
    if (unsafe && comesFromProject(finding, current) && !earlier.isSharedByLibrary()) {
      misused.add(called);
      return true;
    }
    return false;
  }

  /** Returns the class of the object that the project passes or calls. */
  private static String sharedClass(AccessPath path) {
    List<String> keepers = path.keepers();
    List<String> library =
        (keepers != null && !keepers.isEmpty() && path.comesFromArgument())
            ? keepers
            : path.libraryClasses();
    return library.get(library.size() - 1);
  }

  /** If the keepers are not known, any class on the path may be one. */
  private boolean promisesSafety(AccessPath path) {
    List<String> keepers = path.keepers();
    return (keepers == null ? path.libraryClasses() : keepers)
        .stream().anyMatch(name -> safetyOf(name) == ThreadSafety.INTENDED);
  }

  /**
   * Returns false if each twin has called an object of its own, which reaches the race through the
   * library's inner structures. A wrapper around an object that the project holds is no such case.
   */
  private boolean isShared(String called, Finding finding, SharedPath shared) {
    List<String> owners =
        Stream.concat(
                shared.fields().stream(),
                Stream.ofNullable(finding.kind() == Finding.Kind.FIELD ? finding.variable() : null))
            .distinct()
            .map(field -> field.substring(0, field.lastIndexOf('.')))
            .toList();
    return owners.stream().filter(owner -> !classes.isOfProject(owner)).count() <= 1
        || owners.stream()
            .anyMatch(
                owner ->
                    classes.extendsClass(called, owner) || classes.extendsClass(owner, called));
  }

  /** Returns true if the class that the project calls says that threads must not share it. */
  boolean isDeclaredUnsafe(AccessPath path) {
    return safetyOf(sharedClass(path)) == ThreadSafety.DECLARED_UNSAFE;
  }

  /** A race on a cached object's fields always follows the race on the reference to that object. */
  private boolean isCaching(Finding finding, RaceRecord race, String called) {
    if (misused.contains(called)) {
      return false;
    }
    if (INTERNAL_CACHING.contains(finding.raceClass()) || isLazyGetter(race)) {
      caching.add(called);
      return true;
    }
    return finding.raceClass() == RaceClass.UNSAFE_PUBLICATION && caching.contains(called);
  }

  /**
   * A method that tests a variable, fills it and returns a value is a cache, whatever marks it as
   * empty.
   */
  private boolean isLazyGetter(RaceRecord race) {
    Site site = (race.current().write() ? race.current() : race.earlier()).site();
    ClassNode code = site == null ? null : classes.classFile(site.className());
    return site != null
        && code != null
        && Classifier.isTestThenWrite(race)
        && code.methods.stream()
            .filter(method -> method.name.equals(site.method()))
            .allMatch(method -> Type.getReturnType(method.desc).getSort() > Type.BOOLEAN);
  }

  private static boolean comesFromProject(Finding finding, AccessPath path) {
    if (path.isSharedByLibrary()) {
      return false;
    }
    // A static method can only be given the object; it must not have taken it from a field.
    return path.keepers() != null
        || !path.entersStatically()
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
