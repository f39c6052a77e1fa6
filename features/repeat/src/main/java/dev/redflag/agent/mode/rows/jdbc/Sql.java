package dev.redflag.agent.mode.rows.jdbc;

import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a statement does, judging by its keywords. The effect of a write is never derived from its
 * text, but read from the database. A statement that is not recognized is never executed.
 *
 * @param bare the text without comments and string literals
 * @param table the table that it writes, as the statement spells it; otherwise empty
 */
record Sql(String text, String bare, Kind kind, String table) {
  enum Kind {
    READ,
    /** A query for the next value of a sequence, or for another value that is in no table. */
    VALUE,
    /** A query that locks rows, or calls a function that may take a lock. */
    LOCK,
    INSERT,
    /** An insert that may update a row instead. */
    UPSERT,
    UPDATE,
    DELETE,
    /** It changes only the state of the connection. */
    SETTING,
    /** It may commit, or change what a rollback does not restore. */
    OTHER
  }

  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile(
          "'[^']*+'|\"[^\"]*+\"|`[^`]*+`|--[^\\n]*+|/\\*(?![!M]).*?\\*/", Pattern.DOTALL);

  private static final String NAME = "(?:[\\p{L}\\p{N}_$]+|\"[^\"]+\"|`[^`]+`|\\[[^]]+])";
  private static final Pattern WRITE =
      keywords(
          "(?:^|[()])\\s*(?:(insert|replace|merge)\\s+(?:ignore\\s+|or\\s+\\w+\\s+)?(?:into\\s+)?"
              + "|(update)\\s+(?:ignore\\s+|only\\s+)?|(delete)\\s+(?:\\S+\\s+)?from\\s+(?:only\\s+)?)"
              + ("(" + NAME + "(?:\\." + NAME + ")*)"));

  private static final Pattern QUERY =
      keywords("^[(\\s]*(select|with|values|show|call\\s+(next\\s+value|identity\\())");
  private static final Pattern LOCKS =
      keywords(
          "\\bfor\\s+(no\\s+key\\s+|key\\s+)?(update|share)\\b|\\block\\s+in\\s+share\\b"
              + "|(?<![bc])lock\\w*\\s*\\(|\\b(upd|hold|x)lock\\b");
  private static final Pattern UPDATES = keywords("\\bon\\s+(conflict|duplicate)\\b");
  private static final Pattern FROM_TABLE = keywords("\\bfrom\\s+(?!dual\\b)");
  private static final Pattern SETTING = keywords("^(set\\b|$)");

  /** A second statement, text that may hide one, or a query that creates a table or a file. */
  private static final Pattern UNCERTAIN =
      keywords(";\\s*\\S|'|\\$\\w*\\$|/\\*|^select\\b.*\\binto\\s+(?!.*\\bvalues\\b)");

  private static Pattern keywords(String expression) {
    return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  static Sql of(String text) {
    String bare = replaceLiterals(text, literal -> "?").strip();
    Matcher write = WRITE.matcher(bare);
    boolean isQuery = QUERY.matcher(bare).find();
    if (UNCERTAIN.matcher(bare).find()) {
      return new Sql(text, bare, Kind.OTHER, "");
    } else if (write.find() && (isQuery || write.start() == 0)) {
      Sql first = new Sql(text, bare, kindOfWrite(write, bare), write.group(4));
      return write.find() ? new Sql(text, bare, Kind.OTHER, "") : first;
    } else if (!isQuery) {
      return new Sql(text, bare, SETTING.matcher(bare).find() ? Kind.SETTING : Kind.OTHER, "");
    } else if (LOCKS.matcher(bare).find()) {
      return new Sql(text, bare, Kind.LOCK, "");
    }
    return new Sql(text, bare, FROM_TABLE.matcher(bare).find() ? Kind.READ : Kind.VALUE, "");
  }

  private static Kind kindOfWrite(Matcher write, String bare) {
    if (write.group(1) == null) {
      return write.group(2) == null ? Kind.DELETE : Kind.UPDATE;
    }
    return (write.group(1).equalsIgnoreCase("insert") && !UPDATES.matcher(bare).find())
        ? Kind.INSERT
        : Kind.UPSERT;
  }

  /** Returns a text without its comments, and with each string literal replaced. */
  static String replaceLiterals(String text, UnaryOperator<String> replacement) {
    return LITERAL_OR_COMMENT
        .matcher(text)
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    switch (match.group().charAt(0)) {
                      case '\'' -> replacement.apply(match.group());
                      case '"', '`' -> match.group();
                      default -> " ";
                    }));
  }

  boolean writes() {
    return !table.isEmpty();
  }

  /** Returns true if another transaction could have to wait for this statement's. */
  boolean locks() {
    return writes() || kind == Kind.LOCK;
  }

  /** Returns true if the statement may contain the name of a table. */
  boolean mentions(Table other) {
    return keywords("(?<![\\w$])" + Pattern.quote(other.name()) + "(?![\\w$])")
        .matcher(bare)
        .find();
  }

  /** Returns the first word, for a message. */
  String verb() {
    return bare.replaceFirst("(?s)^\\W*(\\w*).*", "$1").toUpperCase(Locale.ROOT);
  }
}
