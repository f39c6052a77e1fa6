package dev.redflag.text;

import java.io.File;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes commands that users can paste into their shell. */
public final class ShellWords {
  /** Separates the two parts of a word with a placeholder. No real argument contains it. */
  private static final char PLACEHOLDER = '\0';

  private ShellWords() {}

  /**
   * Returns a word whose value the user must supply in an environment variable. A POSIX shell
   * refuses to run the command until then.
   *
   * @param start what precedes the value, such as {@code -Ddb.password=}
   * @param name the name from which that of the variable is derived
   */
  public static String withPlaceholder(String start, String name) {
    String variable =
        name.replaceAll("[^A-Za-z0-9]+", "_").replaceFirst("^[_0-9]+", "").toUpperCase(Locale.ROOT);
    // The prefix keeps a property such as user or home from taking the shell's variable.
    return start + PLACEHOLDER + "ARG_" + variable;
  }

  /** Returns a word with dots instead of its placeholder, if it has one. */
  public static String withDots(String word) {
    int placeholder = word.indexOf(PLACEHOLDER);
    return placeholder < 0 ? word : word.substring(0, placeholder) + "...";
  }

  public static String join(List<String> words) {
    return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
  }

  /** Returns a word in quotes if the shell would otherwise change it. */
  public static String quote(String word) {
    int placeholder = word.indexOf(PLACEHOLDER);
    if (placeholder >= 0) {
      String start = placeholder == 0 ? "" : quote(word.substring(0, placeholder));
      String variable = word.substring(placeholder + 1);
      return start
          + (File.separatorChar == '\\'
              ? '%' + variable + '%'
              : "\"${" + variable + ":?supply this value}\"");
    } else if (File.separatorChar == '\\') {
      return word.matches("[\\w@+=:,./\\\\$-]+") ? word : '"' + word.replace("\"", "\\\"") + '"';
    }
    return word.matches("[\\w@%+=:,./-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
