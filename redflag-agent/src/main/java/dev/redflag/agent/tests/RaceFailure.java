package dev.redflag.agent.tests;

/** The failure of a test that caused a race. */
@SuppressWarnings("OverrideThrowableToString") // Surefire prints the message a second time
final class RaceFailure extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final String text;

  /**
   * Creates the failure.
   *
   * @param text the headline, followed by the findings that are printed in full
   * @param brief whether only the stack trace shows more than the headline
   */
  RaceFailure(String text, boolean brief) {
    super((Object) (brief ? text.lines().findFirst().orElse(text) : text));
    this.text = text;
  }

  @Override
  public String toString() {
    return AssertionError.class.getName() + ": " + text;
  }
}
