package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.text.Keyed;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Which of the project's code was used by more than one thread. Only there can a run find a race.
 *
 * @param concurrentTests the number of tests that used a second thread
 * @param sharingTests the number of tests in which two threads shared a class of the project
 * @param classes the project's classes without its tests, sorted by name
 * @param unknown why some or all of the run's JVMs could not record their classes
 * @param twins what became of the tests that were to run as twins; null if there were none
 */
@NullMarked
public record Sharing(
    long tests,
    long concurrentTests,
    long sharingTests,
    List<ProjectClass> classes,
    @Nullable String unknown,
    @Nullable Twinning twins) {
  private static final int MAX_TESTS = 20;

  /** How threads have used a field. If several apply, the last one counts. */
  public enum Use implements Keyed {
    ONE_THREAD,
    READ_ONLY,
    ORDERED,
    RACED
  }

  /**
   * One class of the project.
   *
   * @param synchronizes whether it has code or fields that are meant for several threads
   * @param shared whether two threads used one of its instances, or its static state
   * @param fields the use of each field that is not final, or that holds an object that raced
   * @param tests the first tests that shared it
   * @param location a stack frame for the first line of a typical method; may be empty
   * @param sharedState if it is meant to be shared, the fields whose value or contents it changes
   */
  public record ProjectClass(
      String name,
      boolean synchronizes,
      boolean shared,
      Map<String, Use> fields,
      List<String> tests,
      String location,
      List<String> sharedState) {
    public ProjectClass {
      fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
      tests = List.copyOf(tests);
      sharedState = List.copyOf(sharedState);
    }

    /**
     * Returns true if the class synchronizes, or if it is meant to be shared and changes its state.
     */
    public boolean isForSeveralThreads() {
      return synchronizes || !sharedState.isEmpty();
    }

    /** Returns true if the class is written for several threads, and no two have used it. */
    public boolean isUntested() {
      return isForSeveralThreads() && !shared;
    }

    private ProjectClass merge(ProjectClass other) {
      Map<String, Use> uses = new LinkedHashMap<>(fields);
      other.fields.forEach(
          (field, use) -> uses.merge(field, use, (a, b) -> a.compareTo(b) < 0 ? b : a));
      return new ProjectClass(
          name,
          synchronizes || other.synchronizes,
          shared || other.shared,
          uses,
          Stream.concat(tests.stream(), other.tests.stream()).distinct().limit(MAX_TESTS).toList(),
          location.isEmpty() ? other.location : location,
          sharedState.isEmpty() ? other.sharedState : sharedState);
    }
  }

  public Sharing {
    classes = List.copyOf(classes);
  }

  /** Returns the classes that are written for several threads, and that no two have used. */
  public List<ProjectClass> untested() {
    return classes.stream().filter(ProjectClass::isUntested).toList();
  }

  /** Returns the names of the classes that two threads have shared. */
  public Set<String> sharedClasses() {
    return classes.stream()
        .filter(ProjectClass::shared)
        .map(ProjectClass::name)
        .collect(Collectors.toSet());
  }

  public Sharing withTwins(@Nullable Twinning result) {
    return new Sharing(tests, concurrentTests, sharingTests, classes, unknown, result);
  }

  /** Marks the fields that have raced, and those that hold an array or an object that has. */
  public Sharing withRaces(List<Finding> findings) {
    if (findings.isEmpty()) {
      return this;
    }
    Map<String, ProjectClass> byName = byName();
    for (Finding finding : findings) {
      boolean isField =
          finding.kind() == Finding.Kind.FIELD || finding.kind() == Finding.Kind.STATIC;
      String field = isField ? finding.variable() : finding.context().holder();
      int dot = field == null ? -1 : field.lastIndexOf('.');
      if (field != null
          && dot > 0
          && finding.kind().isRace()
          && finding.confidence() == Finding.Confidence.PROVED) {
        Map<String, Use> raced = Map.of(field.substring(dot + 1), Use.RACED);
        byName.computeIfPresent(
            field.substring(0, dot),
            (name, known) ->
                known.merge(
                    new ProjectClass(
                        name, false, true, raced, finding.context().tests(), "", List.of())));
      }
    }
    return new Sharing(
        tests, concurrentTests, sharingTests, List.copyOf(byName.values()), unknown, twins);
  }

  private Map<String, ProjectClass> byName() {
    Map<String, ProjectClass> byName = new TreeMap<>();
    classes.forEach(type -> byName.put(type.name, type));
    return byName;
  }

  /** Combines the results of two JVMs or runs. Either may be null if it has none. */
  static @Nullable Sharing merge(@Nullable Sharing one, @Nullable Sharing other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Map<String, ProjectClass> byName = one.byName();
    other.classes.forEach(type -> byName.merge(type.name, type, ProjectClass::merge));
    return new Sharing(
        one.tests + other.tests,
        one.concurrentTests + other.concurrentTests,
        one.sharingTests + other.sharingTests,
        List.copyOf(byName.values()),
        one.unknown == null ? other.unknown : one.unknown,
        Twinning.merge(one.twins, other.twins));
  }
}
