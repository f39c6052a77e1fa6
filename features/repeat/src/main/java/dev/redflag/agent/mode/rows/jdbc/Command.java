package dev.redflag.agent.mode.rows.jdbc;

import java.sql.Statement;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One execution of a statement by the program.
 *
 * @param parameters the values by their index, written as SQL
 * @param again executes a copy of the statement; null if it is part of a batch
 */
record Command(Sql sql, Map<Integer, String> parameters, @Nullable SqlSupplier<Answer> again) {
  /** A real statement that was executed, and what its method has returned. */
  record Answer(Statement statement, @Nullable Object result) {}

  private static final int MAX_VALUE = 40;
  private static final int MAX_TEXT = 400;
  private static final Pattern PARAMETER = Pattern.compile("'[^']*+'|\\?");
  private static final Pattern NUMBER = Pattern.compile("(?<![\\w$])\\d+(\\.\\d+)?");
  private static final Pattern LONG_COLUMN_LIST =
      Pattern.compile("(?i)^(select) (?:(?! from )[^()]){50,}+( from )");

  /** Returns a value that is equal for two queries with the same result. */
  Object key() {
    return List.of(sql.text(), parameters);
  }

  /** Returns the statement in one line for a report, with its values or without any. */
  String text(boolean withValues) {
    String text = withValues ? withParameters() : NUMBER.matcher(sql.bare()).replaceAll("?");
    text = LONG_COLUMN_LIST.matcher(text.strip().replaceAll("\\s+", " ")).replaceFirst("$1 ...$2");
    return shorten(text, MAX_TEXT);
  }

  private String withParameters() {
    Iterator<Integer> indices = IntStream.iterate(1, index -> index + 1).iterator();
    return PARAMETER
        .matcher(Sql.replaceLiterals(sql.text(), literal -> literal))
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    match.group().equals("?")
                        ? shorten(parameters.getOrDefault(indices.next(), "?"), MAX_VALUE)
                        : match.group()));
  }

  static String shorten(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 3) + "...";
  }
}
