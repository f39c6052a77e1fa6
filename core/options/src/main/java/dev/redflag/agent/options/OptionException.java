package dev.redflag.agent.options;

import dev.redflag.text.Excerpt;

/** An option that is unknown or whose value is not one: its message is a sentence for the user. */
public final class OptionException extends Exception {
  private static final long serialVersionUID = 1L;

  public OptionException(String sentence) {
    super(sentence);
  }

  /** Returns the exception for a value that is not of the expected form. */
  static OptionException invalid(String option, String value, String expected) {
    return new OptionException(
        "option '" + option + "' is '" + Excerpt.of(value) + "', but must be " + expected);
  }
}
