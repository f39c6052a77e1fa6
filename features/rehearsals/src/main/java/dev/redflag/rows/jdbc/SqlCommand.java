package dev.redflag.rows.jdbc;

import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a statement by the program.
 *
 * @param parameters the values by their index, written as SQL
 * @param again executes a copy of the statement; null if it is part of a batch
 */
record SqlCommand(Sql sql, Map<Integer, String> parameters, @Nullable SqlSupplier<Answer> again) {
  /** A real statement that was executed, and what its method has returned. */
  record Answer(Statement statement, @Nullable Object result) {}

  private static final int MAX_VALUE = 40;
  private static final int MAX_TEXT = 400;
  private static final Pattern QUOTED = Pattern.compile("\"[^\"]*+\"");
  private static final Pattern BEFORE_CONDITION = Sql.keywords("^.*?\\bwhere\\b");

  private static final Pattern LONG_COLUMN_LIST =
      Pattern.compile("(?i)^(select) (?:(?! from )[^()]){50,}+( from )");

  /** Returns a value that is equal for two queries with the same result. */
  Object key() {
    return List.of(sql.text(), parameters);
  }

  /** Returns the statement in one line for a report, with its values or without any. */
  String text(boolean withValues) {
    String text = withValues ? withParameters(MAX_VALUE) : withoutValues();
    text = LONG_COLUMN_LIST.matcher(text.strip().replaceAll("\\s+", " ")).replaceFirst("$1 ...$2");
    return shorten(text, MAX_TEXT);
  }

  /** Returns a value that is equal for two statements that lock the same rows of a table. */
  String condition() {
    String text = withParameters(Integer.MAX_VALUE);
    Matcher start = BEFORE_CONDITION.matcher(text);
    if (start.find()) {
      return sql.table() + text.substring(start.end());
    }
    return sql.kind() == Sql.Kind.UPDATE ? sql.table() : text;
  }

  /** Returns true if the statement has a string among its literals or parameters. */
  boolean hasString(String value) {
    String text = withParameters(Integer.MAX_VALUE);
    return text.contains("'" + value + "'") || text.contains('"' + value + '"');
  }

  private String withoutValues() {
    return sql.quoting().namesMayBeStrings()
        ? QUOTED.matcher(sql.shape()).replaceAll("?")
        : sql.shape();
  }

  /** The strings are set aside meanwhile, because they may contain question marks. */
  private String withParameters(int maxLength) {
    Deque<String> strings = new ArrayDeque<>();
    String marked =
        sql.quoting()
            .replaceStrings(
                sql.text(),
                string -> {
                  strings.add(string);
                  return "\0";
                });
    StringBuilder text = new StringBuilder();
    int index = 0;
    for (int i = 0; i < marked.length(); i++) {
      char c = marked.charAt(i);
      if (c == '?') {
        text.append(shorten(parameters.getOrDefault(++index, "?"), maxLength));
      } else {
        text.append((c == 0 && !strings.isEmpty()) ? strings.remove() : c);
      }
    }
    return text.toString();
  }

  static String shorten(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 3) + "...";
  }
}
