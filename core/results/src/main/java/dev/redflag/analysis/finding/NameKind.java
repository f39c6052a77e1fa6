package dev.redflag.analysis.finding;

import org.jspecify.annotations.NullMarked;

/** What a suppression names. */
@NullMarked
public enum NameKind {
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

  NameKind(String word) {
    this.word = word;
  }

  /** How many names follow the word. */
  public int names() {
    return this == RACE ? 3 : 1;
  }

  /** Whether it names code, whose accesses may be left unchecked. */
  public boolean isOfCode() {
    return this == FIELD || this == METHOD || this == CLASS;
  }

  /** The word that begins the line. */
  public String word() {
    return word;
  }

  /** Accepts {@code Class#member} and {@code Class::member} for {@code Class.member}. */
  public static String withDots(String name) {
    // A trace calls an unknown field Class.#3, and a method name with spaces may contain anything.
    return name.contains(".#") || name.contains(" ")
        ? name
        : name.replace('#', '.').replace("::", ".");
  }
}
