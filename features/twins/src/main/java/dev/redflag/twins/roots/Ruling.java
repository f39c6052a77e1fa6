package dev.redflag.twins.roots;

/** What becomes of a race that twins have found, and why. */
public enum Ruling {
  SHARED(Outcome.FINDING, "main code shares the object"),
  ORDINARY(Outcome.FINDING, "it does not depend on the second twin"),
  SUPPLIED(
      Outcome.SUSPECTED,
      "the test supplied the object, and the application may supply one that is safe to share"),
  START_UP(
      Outcome.SUSPECTED,
      "the test called a method that the application may call only during start-up, or never concurrently"),
  UNKNOWN_CALLER(
      Outcome.SUSPECTED,
      "a library made the earlier access, and the test itself may have called it"),
  BACKGROUND(
      Outcome.SUSPECTED,
      "the background thread may have been working for the other twin; a run without twins decides it"),
  NO_PATH(
      Outcome.DROPPED, "no static field of main code and no shared instance leads to its object"),
  NOT_MAIN(Outcome.DROPPED, "it is not a static field of main code"),
  UNKNOWN_OBJECT(Outcome.DROPPED, "its object is not known"),
  OUTSIDE_MAIN(Outcome.DROPPED, "main code takes no part in one of the accesses"),
  FIXTURE(Outcome.DROPPED, "the test itself uses that part of a shared instance"),
  SETTING(Outcome.DROPPED, "the test changes it as a setting"),
  CALLBACK(
      Outcome.DROPPED,
      "the test calls a lifecycle callback or a task, which an application does not overlap in this way"),
  CONTAINER_LOCK(Outcome.DROPPED, "in the application, a container locks the bean for both calls"),
  MOCK(Outcome.DROPPED, "both twins use one mock"),
  OUTSIDE_TEST(Outcome.DROPPED, "it occurred outside the test method"),
  BLOCKED(Outcome.DROPPED, "a twin continued after it had blocked, or after its set-up had failed"),
  LIMIT(Outcome.DROPPED, "the test reached the limit of the search for roots");

  /** Only a finding fails a build. */
  enum Outcome {
    FINDING,
    SUSPECTED,
    DROPPED
  }

  final Outcome outcome;
  private final String reason;

  Ruling(Outcome outcome, String reason) {
    this.outcome = outcome;
    this.reason = reason;
  }

  /** Returns the reason as a clause. */
  public String reason() {
    return reason;
  }
}
