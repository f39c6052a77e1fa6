package dev.redflag.analysis.suppress;

import dev.redflag.analysis.finding.NameKind;
import dev.redflag.text.Blanks;
import dev.redflag.text.Quotes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The spelling of comments and names in the lines of a suppression file. */
@NullMarked
final class SuppressionLine {
  private SuppressionLine() {}

  /**
   * Returns the index at which a comment starts, or the length of the text. A comment starts with a
   * {@code #} at the start of a word, outside quotes.
   *
   * @param prose true for free text, in which {@code #123} is not a comment
   */
  static int commentStart(String text, boolean prose) {
    for (int i = 0; i < text.length(); i++) {
      if (i > 0 && !Blanks.isBlank(text.charAt(i - 1))) {
        continue;
      }
      if (text.charAt(i) == '#') {
        char next = i + 1 < text.length() ? text.charAt(i + 1) : ' ';
        if (!prose || next == '#' || Blanks.isBlank(next)) {
          return i;
        }
      }
      i = Math.max(i, Quotes.closing(text, i));
    }
    return text.length();
  }

  /**
   * Returns the names that follow a keyword, one for each suppression, or an empty list if the text
   * does not have the form that the keyword requires.
   */
  static List<String> names(NameKind kind, String text) {
    List<String> names = new ArrayList<>();
    if (kind.names() > 1) {
      for (String word : Quotes.split(text, " ,")) {
        names.add(NameKind.withDots(word));
      }
      return names.size() == kind.names() ? List.of(String.join(" ", names)) : List.of();
    }
    List<String> parts = Quotes.split(text, ",");
    if (!parts.equals(Quotes.split(text, " ,"))) {
      return List.of(); // A space separates two words, which may be a typing error in one name.
    }
    for (String part : parts) {
      String name = NameKind.withDots(part);
      if (kind == NameKind.METHOD && name.endsWith("()")) {
        name = name.substring(0, name.length() - 2);
      } else if (kind == NameKind.ANNOTATION && name.startsWith("@")) {
        name = name.substring(1);
      }
      names.add(name);
    }
    return List.copyOf(names);
  }
}
