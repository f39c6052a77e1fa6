package dev.redflag.agent.options;

import dev.redflag.text.Blanks;
import dev.redflag.text.Excerpt;
import dev.redflag.text.Line;
import dev.redflag.text.LineReader;
import dev.redflag.text.Quotes;
import dev.redflag.text.SizeLimit;
import dev.redflag.text.TextException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Reads a user's options file. The syntax is that of {@link java.util.Properties}, whose own parser
 * gives no line numbers, drops repeated keys, and silently changes Windows paths.
 */
@NullMarked
final class OptionsFile {
  private static final String SELF_ESCAPING = "\\:=#! \"'";

  /** One option of the file, and the line on which it starts. */
  record Entry(Option option, String value, Line line) {}

  private OptionsFile() {}

  /** Returns the entries in the order of the file. */
  static List<Entry> read(Path file) throws OptionException {
    try (LineReader in = LineReader.open(file, SizeLimit.SETTINGS)) {
      List<Entry> entries = new ArrayList<>();
      for (Line line = in.nextNonBlank(); line != null; line = in.nextNonBlank()) {
        char first = Blanks.strip(line.raw()).charAt(0);
        if (first != '#' && first != '!') {
          String text = withContinuations(line, in);
          if (!text.isEmpty()) {
            entries.add(entry(line, text));
          }
        }
      }
      return entries;
    } catch (TextException e) {
      throw new OptionException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new OptionException("cannot read the options file '" + file + "'; check its path");
    }
  }

  private static String withContinuations(Line first, LineReader in) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Line line = first; line != null; line = in.next()) {
      int comment = commentStart(line.raw());
      String part = Blanks.strip(line.before(comment) + line.raw().substring(comment));
      int backslashes = 0;
      while (backslashes < part.length() && part.charAt(part.length() - 1 - backslashes) == '\\') {
        backslashes++;
      }
      text.append(part, 0, part.length() - backslashes % 2);
      if (backslashes % 2 == 0) {
        break;
      }
    }
    return text.toString();
  }

  /** Returns the index of a {@code #} between blanks and outside quotes, or the text's length. */
  private static int commentStart(String text) {
    for (int i = 0; i < text.length(); i++) {
      char before = i == 0 ? '=' : text.charAt(i - 1);
      if (text.charAt(i) == '#'
          && Blanks.isBlank(before)
          && (i + 1 == text.length() || Blanks.isBlank(text.charAt(i + 1)))) {
        return i;
      }
      if (before == '=' || Blanks.isBlank(before)) {
        i = Math.max(i, Quotes.closing(text, i));
      }
    }
    return text.length();
  }

  private static Entry entry(Line line, String text) throws TextException {
    int end = 0;
    while (end < text.length()
        && "=:".indexOf(text.charAt(end)) < 0
        && !Blanks.isBlank(text.charAt(end))) {
      end++;
    }
    String name = Quotes.unquote(text.substring(0, end));
    Option option = OptionNames.find(name);
    if (option == null) {
      throw line.error(OptionNames.unknown(name));
    }
    String value = Blanks.strip(text.substring(end));
    if (value.startsWith("=") || value.startsWith(":")) {
      value = value.substring(1);
    }
    int comment = commentStart(value.startsWith("#") ? " " + value : value);
    if (comment < value.length()) {
      String before = Blanks.strip(value.substring(0, comment));
      if (option.type().isPath() && Quotes.unquote(before).equals(before)) {
        throw line.error(
            "' # ' could be part of the path or start a comment; put the path in quotes");
      }
      value = before;
    }
    value = Blanks.strip(value);
    if (Quotes.hasTypographic(value.substring(0, Math.min(1, value.length())))) {
      throw line.error(Excerpt.quoted(value) + " is not a valid value: " + Quotes.TYPOGRAPHIC);
    }
    return new Entry(option, unescape(line, option, Quotes.unquote(value)), line);
  }

  private static String unescape(Line line, Option option, String text) throws TextException {
    StringBuilder out = new StringBuilder();
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '\\' || i + 1 == text.length()) {
        out.append(c);
        continue;
      }
      char escaped = text.charAt(++i);
      if (escaped == 'u' && hasFourHexDigits(text, i + 1)) {
        out.append((char) Integer.parseInt(text, i + 1, i + 5, 16));
        i += 4;
      } else if (escaped == 'u' || (option.type().isPath() && SELF_ESCAPING.indexOf(escaped) < 0)) {
        throw line.error(
            "the backslash in "
                + Excerpt.quoted(text)
                + " starts an escape sequence; write '/' or '\\\\' instead");
      } else {
        int control = "tnrf".indexOf(escaped);
        out.append(control < 0 ? escaped : "\t\n\r\f".charAt(control));
      }
    }
    return out.toString().trim();
  }

  private static boolean hasFourHexDigits(String text, int from) {
    for (int i = from; i < from + 4; i++) {
      if (i >= text.length() || Character.digit(text.charAt(i), 16) < 0) {
        return false;
      }
    }
    return true;
  }
}
