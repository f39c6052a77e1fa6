package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext.Origin;
import dev.redflag.analysis.finding.NormalizedNames;
import dev.redflag.analysis.finding.ScheduleFindings;
import dev.redflag.analysis.rows.RowRace;
import dev.redflag.analysis.scan.Candidate;
import dev.redflag.text.Glob;
import java.util.List;

/**
 * One line of a suppression file: races on a field, or with an access in a method or class, that
 * are known.
 *
 * @param kind what the name is of
 * @param name fully qualified, with {@code *} for any characters and {@code ?} for one; for a race
 *     the variable and two methods, between blanks
 * @param unwatched whether the accesses are not even checked ({@code nomonitor})
 * @param stanza what the file tells of it
 */
public record Suppression(Kind kind, String name, boolean unwatched, Stanza stanza) {
  /** What a suppression names. */
  public enum Kind {
    /** A variable: {@code com.acme.Account.balance}. */
    FIELD("Field"),
    /** The method that makes either access: {@code com.acme.Account.peek}. */
    METHOD("Method"),
    /** A class: its fields, whoever accesses them. */
    CLASS("Class"),
    /** One finding, by its id. */
    FINDING("Finding"),
    /** A variable and the methods of both accesses, in any order: it holds when lines shift. */
    RACE("Race"),
    /** An array or object, by the field that holds it or by its users; see {@link ObjectNames}. */
    OBJECT("Object"),
    /** The races inside a dependency, by the file name of its jar. */
    DEPENDENCY("Dependency"),
    /** An annotation by its simple name, on a field, a method or a class. */
    ANNOTATION("Annotation"),
    /** A deadlock, by the methods that request its locks: {@code a.B.m+a.C.n}. */
    DEADLOCK("Deadlock"),
    /** A check-then-act, by the method that acts. */
    ATOMICITY("Atomicity"),
    /** A candidate of the scan, by its variable. It never covers a finding. */
    CANDIDATE("Candidate"),
    /** A race on database rows, by its method and table: {@code a.B.m@orders}. */
    ROWS("Rows");

    private final String word;

    Kind(String word) {
      this.word = word;
    }

    /** How many names follow the word. */
    int names() {
      return this == RACE ? 3 : 1;
    }

    /** Whether it names code, whose accesses may be left unchecked. */
    boolean isOfCode() {
      return this == FIELD || this == METHOD || this == CLASS;
    }

    /** The word that begins the line. */
    public String word() {
      return word;
    }
  }

  /** Whether a finding is what this line is about. */
  public boolean covers(Finding finding) {
    if (!finding.kind().isRace()
        && (kind == Kind.FIELD || kind == Kind.CLASS || kind == Kind.OBJECT || kind == Kind.RACE)) {
      return false; // accepting the races on a variable does not accept other problems
    }
    return switch (kind) {
      case FIELD ->
          matches(finding.variable()) || matches(NormalizedNames.className(finding.variable()));
      case OBJECT ->
          ObjectNames.apply(finding)
              && ObjectNames.covering(finding).stream().anyMatch(this::matches);
      case DEPENDENCY ->
          finding.context().origin() == Origin.DEPENDENCY
              && finding.context().jar() != null
              && matches(finding.context().jar());
      case CLASS -> matches(declaringClass(finding));
      case METHOD ->
          inMethod(finding.current())
              || inMethod(finding.earlier())
              || ScheduleFindings.methods(finding).stream().anyMatch(this::matches);
      case DEADLOCK ->
          finding.kind() == Finding.Kind.DEADLOCK && matches(ScheduleFindings.name(finding));
      case ATOMICITY ->
          finding.kind() == Finding.Kind.ATOMICITY && matches(ScheduleFindings.name(finding));
      case CANDIDATE, ROWS -> false;
      case FINDING -> name.equals(finding.id());
      case RACE -> matches(raceName(finding)) || matches(swappedRaceName(finding));
      case ANNOTATION -> stanza.id().equals(finding.suppression()); // seen where the code ran
    };
  }

  /** Returns true if this line names a candidate, or would cover the race that it predicts. */
  boolean covers(Candidate candidate) {
    String variable = candidate.variable();
    String write = candidate.write().method();
    String other = candidate.other().method();
    return switch (kind) {
      case CANDIDATE, FIELD -> matches(variable);
      case OBJECT ->
          candidate.sharedThrough().stream().anyMatch(this::matches)
              || (candidate.object() != null && matches(candidate.object() + "@" + write));
      case CLASS -> matches(candidate.className());
      case METHOD -> matches(write) || matches(other);
      case RACE ->
          matches(variable + " " + write + " " + other)
              || matches(variable + " " + other + " " + write);
      case FINDING -> name.equals(candidate.id());
      case ANNOTATION -> stanza.id().equals(candidate.suppression());
      case DEPENDENCY, DEADLOCK, ATOMICITY, ROWS -> false;
    };
  }

  /** Returns true if this line names a race on rows, its method or its class. */
  boolean covers(RowRace race) {
    return switch (kind) {
      case ROWS -> matches(race.name()) || matches(race.method());
      case METHOD -> matches(race.method());
      case CLASS -> matches(race.className());
      case FINDING -> name.equals(race.id());
      case ANNOTATION -> stanza.id().equals(race.suppression());
      case FIELD, RACE, OBJECT, DEPENDENCY, DEADLOCK, ATOMICITY, CANDIDATE -> false;
    };
  }

  /** Whether the line names a field, or its class. */
  boolean names(String className, String field) {
    return switch (kind) {
      case FIELD -> matches(className + "." + field);
      case CLASS -> matches(className);
      case METHOD,
          FINDING,
          RACE,
          OBJECT,
          DEPENDENCY,
          ANNOTATION,
          DEADLOCK,
          ATOMICITY,
          CANDIDATE,
          ROWS ->
          false;
    };
  }

  /** How a line of kind {@link Kind#RACE} names a finding: the same however lines shift. */
  static String raceName(Finding finding) {
    return String.join(" ", raceNames(finding).stream().map(SuppressionLine::withDots).toList());
  }

  private static String swappedRaceName(Finding finding) {
    List<String> names = raceNames(finding).stream().map(SuppressionLine::withDots).toList();
    return String.join(" ", names.get(0), names.get(2), names.get(1));
  }

  /** Returns the variable and the two methods of a finding, the methods in alphabetical order. */
  static List<String> raceNames(Finding finding) {
    String one = NormalizedNames.place(finding.current());
    String other = NormalizedNames.place(finding.earlier());
    String variable = NormalizedNames.className(finding.variable());
    return one.compareTo(other) <= 0
        ? List.of(variable, one, other)
        : List.of(variable, other, one);
  }

  static String declaringClass(Finding finding) {
    String variable = finding.variable();
    return switch (finding.kind()) {
      case FIELD, STATIC -> variable.substring(0, Math.max(variable.lastIndexOf('.'), 0));
      case ARRAY, OBJECT, DEADLOCK, ATOMICITY -> variable;
    };
  }

  private boolean inMethod(FindingAccess access) {
    if (access.stack().isEmpty()) {
      return false;
    }
    String frame = access.stack().get(0);
    String qualified = frame.substring(0, frame.indexOf('('));
    return matches(qualified) || matches(NormalizedNames.place(access));
  }

  private boolean matches(String text) {
    return Glob.matches(name, text);
  }

  @Override
  public String toString() {
    return (unwatched ? "nomonitor " : "") + kind.word() + " " + name;
  }
}
