package dev.redflag.agent.mode.twins.roots;

/** Why a race between twins is no finding. */
public enum Drop {
  NO_PATH("no static field of main code and no shared instance leads to its object"),
  NOT_MAIN("it is not a static field of main code"),
  UNKNOWN_OBJECT("its object is not known"),
  OUTSIDE_MAIN("main code takes no part in one of the accesses"),
  FIXTURE("the test itself uses that part of a shared instance"),
  SETTING("the test changes it as a setting"),
  MOCK("both twins use one mock"),
  OUTSIDE_TEST("it occurred outside the test method"),
  BLOCKED("a twin that was blocked has continued"),
  LIMIT("the test reached the limit of the search for roots");

  private final String reason;

  Drop(String reason) {
    this.reason = reason;
  }

  /** Returns the reason as a clause. */
  public String reason() {
    return reason;
  }
}
