package dev.redflag.rows.jdbc;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a database tells strings from names and comments.
 *
 * @param tokens matches a string in the group {@code string}, a quoted name in the group {@code
 *     name}, or a comment
 * @param namesMayBeStrings whether text in double quotes is a string if no column has that name
 */
record Quoting(Pattern tokens, boolean namesMayBeStrings) {
  private static final String PLAIN = "'[^']*+'";
  private static final String ESCAPED = "'(?:[^'\\\\]++|\\\\.|'')*+'";
  private static final String NAME = "`[^`]*+`";
  private static final String NAMES = NAME + "|\"[^\"]*+\"";
  private static final String LINE_COMMENT = "--[^\\n]*+";

  static final Quoting STANDARD =
      new Quoting(tokens("\\b[eE]" + ESCAPED + '|' + PLAIN, NAMES, LINE_COMMENT), false);

  static final Quoting SQLITE = new Quoting(tokens(PLAIN, NAMES, LINE_COMMENT), true);

  /** Returns the rules of MySQL and MariaDB, given the value of {@code sql_mode}. */
  static Quoting ofMySql(String mode) {
    String single = mode.contains("NO_BACKSLASH_ESCAPES") ? PLAIN : ESCAPED;
    String comment = "(?:--(?=\\s)|#)[^\\n]*+";
    return new Quoting(
        mode.contains("ANSI_QUOTES")
            ? tokens(single, NAMES, comment)
            : tokens(single + '|' + single.replace('\'', '"'), NAME, comment),
        false);
  }

  private static Pattern tokens(String string, String name, String lineComment) {
    return Pattern.compile(
        "(?<string>" + string + ")|(?<name>" + name + ")|" + lineComment + "|/\\*(?![!M]).*?\\*/",
        Pattern.DOTALL);
  }

  /** Returns a text without its comments, and with each string replaced. */
  String replaceStrings(String text, UnaryOperator<String> replacement) {
    Matcher token = tokens.matcher(text);
    return token.replaceAll(
        match -> {
          if (token.group("string") != null) {
            return Matcher.quoteReplacement(replacement.apply(match.group()));
          }
          return token.group("name") == null ? " " : Matcher.quoteReplacement(match.group());
        });
  }
}
