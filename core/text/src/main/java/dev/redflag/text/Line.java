package dev.redflag.text;

/**
 * One line of a text file.
 *
 * @param file the name of the file in messages
 * @param number the line number, counted from 1
 * @param raw the text without its line ending
 */
public record Line(String file, long number, String raw) {
  /** Returns {@code file:line}. */
  public String place() {
    return file + ":" + number;
  }

  /** Returns an exception whose message names this line and the cause. */
  public TextException error(String cause) {
    return new TextException(place() + ": " + cause);
  }

  /**
   * Returns the text before index {@code end}, which the caller is going to interpret.
   *
   * @throws TextException if that part was not validly encoded
   */
  public String before(int end) throws TextException {
    int invalid = raw.indexOf('\uFFFD');
    if (invalid >= 0 && invalid < end) {
      throw error(
          "the byte in column " + (invalid + 1) + " is not valid UTF-8; save the file as UTF-8");
    }
    return raw.substring(0, end);
  }
}
