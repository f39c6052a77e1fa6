package dev.redflag.repeat.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The files that a text of SQL makes SQLite or DuckDB write.
 *
 * @param files their names as the text has them
 * @param isComplete false if it also computes a name, or reaches more than files
 */
record NativeSql(List<String> files, boolean isComplete) {
  private static final Pattern HINT =
      Pattern.compile("(?i)attach|vacuum|copy|export|install|load|secret|_(path|output|directory)");

  private static final Pattern TOKEN =
      Pattern.compile("(?s)--[^\\n]*+|/\\*.*?\\*/|(?:'[^']*+')++|(?:\"[^\"]*+\")++|\\w++|\\S");

  /** The words before the name of a file, at the start of a statement. */
  private static final Pattern BEFORE_NAME =
      Pattern.compile(
          "(?i)(explain analyze )?(attach( or replace)?( database)?( if not exists)?"
              + "|vacuum( \\S+)? into|copy(?! from database ) .*? to|export database( \\S+ to)?"
              + "|(set|pragma)( \\w+)? (log_query_path|profil\\w+_output|\\w+_directory) (=|to)) ");

  private static final Pattern EXTENSION =
      Pattern.compile(
          "(?i)^((force )?install|load) (?!(json|parquet|icu) )|\\bload_extension \\(|^\\w+ (or replace )?persistent secret");

  static NativeSql of(String sql) {
    List<String> files = new ArrayList<>();
    boolean isComplete = true;
    if (!HINT.matcher(sql).find()) {
      return new NativeSql(files, isComplete);
    }
    // The words of a statement, in which each quoted text is a quote and its index.
    StringBuilder words = new StringBuilder();
    List<String> texts = new ArrayList<>();
    int depth = 0;
    for (String token : TOKEN.matcher(sql + "\n;").results().map(MatchResult::group).toList()) {
      char first = token.charAt(0);
      depth += first == '(' ? 1 : first == ')' ? -1 : 0;
      if (first == ';') {
        String[] parts = BEFORE_NAME.split("^" + words, 2);
        if (parts.length == 2 && parts[0].equals("^")) {
          boolean isLiteral = parts[1].matches("(?is)'\\d+ (|(as|with|\\() .*)");
          if (isLiteral) {
            files.add(texts.get(Integer.parseInt(parts[1].substring(1, parts[1].indexOf(' ')))));
          }
          isComplete &= isLiteral;
        }
        isComplete &= !EXTENSION.matcher(words).find();
        words.setLength(0);
      } else if ((first == '\'' || first == '"') && token.length() > 1) {
        words.append('\'').append(texts.size()).append(' ');
        texts.add(token.substring(1, token.length() - 1).replace("" + first + first, "" + first));
      } else if (!token.startsWith("--") && !token.startsWith("/*")) {
        // A subquery has no name of a file, but may have the word "to".
        words.append((depth > 0 && token.equalsIgnoreCase("to")) ? "_" : token).append(' ');
      }
    }
    return new NativeSql(files, isComplete);
  }
}
