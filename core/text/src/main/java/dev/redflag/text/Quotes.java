package dev.redflag.text;

import java.util.ArrayList;
import java.util.List;

/** Values in straight single or double quotes. Those that users type have no escapes. */
public final class Quotes {
  /** The cause to report if {@link #hasTypographic} is true of a name. */
  public static final String TYPOGRAPHIC =
      "it contains typographic quotes; remove them or use straight quotes";

  private Quotes() {}

  /**
   * Returns the index of the quote that closes the one at {@code index}, or -1 if there is no quote
   * at that index or it is not closed.
   */
  public static int closing(String text, int index) {
    char c = index < text.length() ? text.charAt(index) : ' ';
    return c == '"' || c == '\'' ? text.indexOf(c, index + 1) : -1;
  }

  /** Returns a word as one argument in an argument file of {@code java} or {@code javac}. */
  public static String forArgumentFile(String word) {
    String escaped = word.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"';
  }

  /** Removes the quotes if one pair encloses the whole text. */
  public static String unquote(String text) {
    int end = closing(text, 0);
    return end > 0 && end == text.length() - 1 ? text.substring(1, end) : text;
  }

  /** Returns true if the text has curved quotes or guillemets, as word processors insert them. */
  public static boolean hasTypographic(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if ((c >= '‘' && c <= '‟') || c == '«' || c == '»') {
        return true;
      }
    }
    return false;
  }

  /**
   * Splits a text at the separators that are not in quotes. The parts are stripped and unquoted,
   * and empty parts are dropped. A quote counts only at the start of a part.
   */
  public static List<String> split(String text, String separators) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    while (from < text.length()) {
      if (Blanks.isBlank(text.charAt(from))) {
        from++;
        continue;
      }
      int end = Math.max(from, closing(text, from));
      while (end < text.length() && separators.indexOf(text.charAt(end)) < 0) {
        end++;
      }
      String part = unquote(Blanks.strip(text.substring(from, end)));
      if (!part.isEmpty()) {
        parts.add(part);
      }
      from = end + 1;
    }
    return parts;
  }
}
