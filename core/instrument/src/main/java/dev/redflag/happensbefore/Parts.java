package dev.redflag.happensbefore;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Splits the lines of the tables. They are read at every start, so no regular expression is used.
 */
@NullMarked
final class Parts {
  private Parts() {}

  /** Returns the stripped, non-empty parts between the separators, in a modifiable list. */
  static List<String> of(String text, char separator) {
    List<String> parts = new ArrayList<>();
    int length = text.length();
    for (int from = 0; from < length; ) {
      int end = text.indexOf(separator, from);
      if (end < 0) {
        end = length;
      }
      if (end > from) {
        String part = text.substring(from, end).strip();
        if (!part.isEmpty()) {
          parts.add(part);
        }
      }
      from = end + 1;
    }
    return parts;
  }

  /** Returns the words of a text that are separated by spaces. */
  static String[] words(String text) {
    return of(text, ' ').toArray(new String[0]);
  }
}
