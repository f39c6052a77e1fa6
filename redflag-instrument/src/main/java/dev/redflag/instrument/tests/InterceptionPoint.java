package dev.redflag.instrument.tests;

/** A place in a test framework at which the agent can take over, so that a test runs as twins. */
public enum InterceptionPoint {
  PLATFORM_STARTED,
  PLATFORM_FINISHED,
  JUPITER_PREPARE,
  JUPITER_EXECUTE,
  /** Jupiter calls the test method. */
  JUPITER_INVOKE,
  /** JUnit 4 is about to build the statement of a test, and perhaps to create its instance. */
  JUNIT4_PREPARE,
  /** JUnit 4 has built the statement, which is the last argument. */
  JUNIT4_PREPARED,
  JUNIT4_INVOKE,
  /** JUnit 4 or Spring runs a part of the set-up, and then the statement that follows it. */
  JUNIT4_SET_UP,
  /** Spring is about to close the application context of a test. */
  CONTEXT_DIRTIED,
  JUNIT4_FAILURE,
  JUNIT4_FINISHED,
  JUNIT3_RUN,
  /** TestNG runs a test with its configuration methods. */
  TESTNG_TEST,
  /** TestNG calls a method of a test class. */
  TESTNG_INVOKE,
  TESTNG_LISTENERS,
  /** TestNG computes its exit status. */
  TESTNG_STATUS,
  /** The set-up of a JUnit 3 test has ended. */
  BODY_STARTS,
  /** The tear-down of a test is about to start. */
  BODY_ENDS
}
