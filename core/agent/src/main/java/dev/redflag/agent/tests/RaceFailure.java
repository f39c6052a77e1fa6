package dev.redflag.agent.tests;

/** The failure of a test that caused a race, or failed under one schedule. */
@SuppressWarnings("OverrideThrowableToString") // Surefire prints the message a second time
public final class RaceFailure extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String text;

  /**
   * Creates the failure.
   *
   * @param text the headline, followed by the findings that are printed in full
   */
  public RaceFailure(String text) {
    super((Object) messageOf(text));
    this.text = text;
  }

  /**
   * Surefire prints the stack trace and then the message, so the headline suffices there. That does
   * not hold if it trims stack traces, as its versions before 3 do by default. Only the Maven
   * plugin knows which applies.
   */
  private static String messageOf(String text) {
    boolean brief =
        System.getProperty("sun.java.command", "").contains("surefire")
            && "false".equals(System.getProperty("trimStackTrace"));
    return brief ? text.lines().findFirst().orElse(text) : text;
  }

  @Override
  public String toString() {
    return AssertionError.class.getName() + ": " + text;
  }
}
