package dev.redflag.analysis.finding;

import dev.redflag.text.Keyed;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a finding beyond its two accesses: whose code it is in, which tests caused
 * it, and which object it is about.
 *
 * @param origin whether the project or a dependency has to fix the race
 * @param jar file name of the dependency that contains the racing code; null for project code
 * @param module name of the build module whose code is on the stack
 * @param tests the tests that caused the race, sorted, as {@code com.acme.CartTest#adds}
 * @param object the array or object that raced; null if the race is on a field of a class that was
 *     meant to be shared
 * @param doubt a sentence that says why the accesses may be ordered after all
 * @param evidence what supports the finding, unless it is simply a race that was observed
 * @param inTestCode whether the variable and both accesses are in test code
 * @param fix advice for the cause of the race, which replaces the usual advice of its pattern
 * @param sharedThrough for a race between twins, the fields from the root to the object; else empty
 * @param sharedField the narrowest field that explains a race between twins; by default, its root
 * @param owner the object whose data structure the variable is a part of
 * @param printedAs the pattern with which this launch has printed the finding; no file keeps it
 */
@NullMarked
public record FindingContext(
    Origin origin,
    @Nullable String jar,
    @Nullable String module,
    List<String> tests,
    @Nullable SharedObject object,
    @Nullable String doubt,
    @Nullable Evidence evidence,
    boolean inTestCode,
    @Nullable String fix,
    List<String> sharedThrough,
    @Nullable String sharedField,
    @Nullable Owner owner,
    @Nullable RaceClass printedAs) {
  /** The scope, as files name it, of a finding that lies wholly in test code. */
  public static final String TEST_SCOPE = "test";

  /** A context without evidence. */
  public FindingContext(
      Origin origin,
      @Nullable String jar,
      @Nullable String module,
      List<String> tests,
      @Nullable SharedObject object,
      @Nullable String doubt) {
    this(origin, jar, module, tests, object, doubt, null, false, null, List.of(), null, null, null);
  }

  /** The context of a finding about which nothing more is known. It counts as the project's. */
  public static final FindingContext UNKNOWN =
      new FindingContext(Origin.PROJECT, null, null, List.of(), null, null);

  private static final int MAX_TESTS = 100;

  /** Who has to fix a race. */
  public enum Origin implements Keyed {
    /** The race is in the project's code, or on a non-thread-safe object that it shares. */
    PROJECT,
    /** The race is inside a library that is meant to be thread-safe. */
    DEPENDENCY;

    /** Returns the origin with this name. An unknown name stands for the project. */
    public static Origin ofKey(@Nullable String key) {
      return DEPENDENCY.key().equals(key) ? DEPENDENCY : PROJECT;
    }
  }

  /**
   * An array, a JDK object or a library's object that threads share without synchronization.
   *
   * @param type its class
   * @param place the field that holds it or, if that is not known, the method that first used it
   * @param held whether the place is a field
   */
  public record SharedObject(String type, String place, boolean held) {}

  /**
   * An object in which several fields and arrays form one data structure. All races on them are one
   * bug.
   *
   * @param type its class
   * @param holder the field that holds it, if that is known
   * @param structure the first field of the structure, because an object can have several
   */
  public record Owner(String type, @Nullable String holder, String structure) {
    /** Returns the field that holds the object, or else its class. */
    public String name() {
      return holder == null ? type : holder;
    }

    /** Returns the class with the field, as reports show them. */
    public String description() {
      return holder == null ? type : type + " in " + holder;
    }
  }

  public FindingContext {
    sharedThrough = List.copyOf(sharedThrough);
    sharedField =
        (sharedField == null && !sharedThrough.isEmpty()) ? sharedThrough.get(0) : sharedField;
    tests =
        tests.isEmpty()
            ? List.of()
            : new TreeSet<>(tests).stream().limit(MAX_TESTS).map(Printable::wellFormed).toList();
  }

  /** Returns the field that holds the racing array or object, or null if it is not known. */
  public @Nullable String holder() {
    return (object != null && object.held()) ? object.place() : null;
  }

  /** Returns this context with more tests. */
  public FindingContext withTests(List<String> more) {
    if (more.isEmpty()) {
      return this;
    }
    TreeSet<String> all = new TreeSet<>(tests);
    all.addAll(more);
    return with(List.copyOf(all), doubt, evidence, inTestCode, fix);
  }

  /** Returns this context with other names for its tests. */
  public FindingContext withTestNames(UnaryOperator<String> names) {
    return with(tests.stream().map(names).toList(), doubt, evidence, inTestCode, fix);
  }

  /** Returns this context with another doubt. */
  public FindingContext withDoubt(@Nullable String newDoubt) {
    return with(tests, newDoubt, evidence, inTestCode, fix);
  }

  /** Returns this context with other evidence. */
  public FindingContext withEvidence(@Nullable Evidence newEvidence) {
    return with(tests, doubt, newEvidence, inTestCode, fix);
  }

  /** Returns this context for a finding that does or does not lie wholly in test code. */
  public FindingContext withTestCode(boolean test) {
    return with(tests, doubt, evidence, test, fix);
  }

  /** Returns this context with another fix. */
  public FindingContext withFix(@Nullable String newFix) {
    return with(tests, doubt, evidence, inTestCode, newFix);
  }

  private FindingContext with(
      List<String> tests,
      @Nullable String doubt,
      @Nullable Evidence evidence,
      boolean test,
      @Nullable String fix) {
    return new FindingContext(
        origin,
        jar,
        module,
        tests,
        object,
        doubt,
        evidence,
        test,
        fix,
        sharedThrough,
        sharedField,
        owner,
        printedAs);
  }

  private FindingContext with(
      List<String> fields,
      @Nullable String narrowest,
      @Nullable Owner owner,
      @Nullable RaceClass printedAs) {
    return new FindingContext(
        origin,
        jar,
        module,
        tests,
        object,
        doubt,
        evidence,
        inTestCode,
        fix,
        fields,
        narrowest,
        owner,
        printedAs);
  }

  /** Returns this context with another owner. */
  public FindingContext withOwner(@Nullable Owner newOwner) {
    return with(sharedThrough, sharedField, newOwner, printedAs);
  }

  /** Returns this context for a finding that was printed with a pattern. */
  public FindingContext withPrintedAs(@Nullable RaceClass pattern) {
    return with(sharedThrough, sharedField, owner, pattern);
  }

  /**
   * Returns the field through which the product shares what twins raced on; null for other races.
   */
  public @Nullable String root() {
    return sharedThrough.isEmpty() ? null : sharedThrough.get(0);
  }

  /** Returns this context for a race between twins. */
  public FindingContext withSharedThrough(List<String> fields) {
    return withSharedThrough(fields, null);
  }

  /** Returns this context for a race between twins, given the narrowest field that explains it. */
  public FindingContext withSharedThrough(List<String> fields, @Nullable String narrowest) {
    return with(fields, narrowest, owner, printedAs);
  }
}
