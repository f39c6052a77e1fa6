package dev.redflag.rows.jdbc;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a statement does, judging by its keywords. The effect of a write is never derived from its
 * text, but read from the database. A statement that is not recognized is never executed.
 *
 * @param bare the text without comments and string literals
 * @param shape the text without any value, which is equal for all iterations of a loop
 * @param table the table that it writes, as the statement spells it; otherwise empty
 */
record Sql(
    String text,
    Quoting quoting,
    String bare,
    String shape,
    Kind kind,
    String table,
    boolean usesSequence) {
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

  private static final Pattern NUMBER = Pattern.compile("(?<![\\w$])\\d[\\w.]*+");

  private static final String NAME = "(?:[\\p{L}\\p{N}_$]+|\"[^\"]+\"|`[^`]+`|\\[[^]]+])";
  private static final Pattern WRITE =
      keywords(
          "(?:^|[()])\\s*(?:(insert|replace|merge)\\s+(?:ignore\\s+|or\\s+\\w+\\s+)?(?:into\\s+)?"
              + "|(update)\\s+(?:ignore\\s+|only\\s+|or\\s+\\w+\\s+)?"
              + "|(delete)\\s+(?:\\S+\\s+)?from\\s+(?:only\\s+)?)"
              + ("(" + NAME + "(?:\\." + NAME + ")*)"));

  private static final Pattern QUERY =
      keywords("^[(\\s]*(select|with|values|show|call\\s+(next\\s+value|identity\\())");
  private static final Pattern LOCKS =
      keywords(
          "\\bfor\\s+(no\\s+key\\s+|key\\s+)?(update|share)\\b|\\block\\s+in\\s+share\\b"
              + "|(?<![bc])lock\\w*\\s*\\(|\\b(upd|hold|x)lock\\b");
  private static final Pattern UPDATES = keywords("\\bon\\s+(conflict|duplicate)\\b");
  private static final Pattern FROM_TABLE = keywords("\\bfrom\\s+(?!dual\\b)");
  private static final Pattern SEQUENCE = keywords("\\bnext(_?val\\b|\\s+value\\b)");
  private static final Pattern SETTING = keywords("^(set\\b|$)");

  /** A second statement, text that may hide one, or a query that creates a table or a file. */
  private static final Pattern UNCERTAIN =
      keywords(";\\s*\\S|'|\\$\\w*\\$|/\\*|^select\\b.*\\binto\\s+(?!.*\\bvalues\\b)");

  /** An update or a delete of MySQL that names several tables before its assignments. */
  private static final Pattern JOINS =
      keywords("^(update|delete)\\b(?:(?!\\b(set|where|from)\\b).)*?(,|\\bjoin\\b)");

  private static final Pattern SOURCE_QUERY = keywords("\\binsert\\b.*?\\b(select\\b.*)");

  private static final int MAX_PARSED_CHARACTERS = 1_000_000;

  /** A text passes the hooks of its pool and of its driver at each use, but is parsed once. */
  private static final Map<String, Sql> PARSED = new ConcurrentHashMap<>();

  private static final AtomicInteger PARSED_CHARACTERS = new AtomicInteger();

  static Pattern keywords(String expression) {
    return Pattern.compile(expression, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  }

  static Sql of(String text) {
    return of(text, Quoting.STANDARD);
  }

  /** Returns the statement with this text. The hooks are off. */
  static Sql of(String text, Quoting quoting) {
    Sql sql = PARSED.get(text);
    if (sql == null || !sql.quoting.equals(quoting)) {
      sql = parse(text, quoting);
      if (PARSED_CHARACTERS.addAndGet(text.length()) > MAX_PARSED_CHARACTERS) {
        PARSED_CHARACTERS.set(0);
        PARSED.clear();
      }
      PARSED.put(text, sql);
    }
    return sql;
  }

  private static Sql parse(String text, Quoting quoting) {
    String bare = quoting.replaceStrings(text, string -> "?").strip();
    Matcher write = WRITE.matcher(bare);
    boolean isQuery = QUERY.matcher(bare).find();
    Kind kind;
    String table = "";
    if (UNCERTAIN.matcher(bare).find()) {
      kind = Kind.OTHER;
    } else if (write.find() && (isQuery || write.start() == 0)) {
      kind = kindOfWrite(write, bare);
      table = write.group(4);
      if (write.find()) {
        kind = Kind.OTHER;
        table = "";
      }
    } else if (!isQuery) {
      kind = SETTING.matcher(bare).find() ? Kind.SETTING : Kind.OTHER;
    } else if (LOCKS.matcher(bare).find()) {
      kind = Kind.LOCK;
    } else {
      kind = FROM_TABLE.matcher(bare).find() ? Kind.READ : Kind.VALUE;
    }
    String shape = NUMBER.matcher(bare).replaceAll("?");
    return new Sql(text, quoting, bare, shape, kind, table, SEQUENCE.matcher(bare).find());
  }

  private static Kind kindOfWrite(Matcher write, String bare) {
    if (write.group(1) == null) {
      return write.group(2) == null ? Kind.DELETE : Kind.UPDATE;
    }
    return (write.group(1).equalsIgnoreCase("insert") && !UPDATES.matcher(bare).find())
        ? Kind.INSERT
        : Kind.UPSERT;
  }

  boolean inserts() {
    return kind == Kind.INSERT || kind == Kind.UPSERT;
  }

  /** Returns true if the statement may write other tables than {@link #table}. */
  boolean writesJoin() {
    return JOINS.matcher(bare).find();
  }

  /** Returns true if a query around the write decides which rows the statement returns. */
  boolean isInsideQuery() {
    return QUERY.matcher(bare).find();
  }

  /** Returns the query from which an insert takes its rows, or else an empty text. */
  String sourceQuery() {
    Matcher query = SOURCE_QUERY.matcher(bare);
    return query.find() ? query.group(1) : "";
  }

  boolean writes() {
    return !table.isEmpty();
  }

  /** Returns true if another transaction could have to wait for this statement's. */
  boolean locks() {
    return writes() || kind == Kind.LOCK;
  }

  /** Returns the first word, for a message. */
  String verb() {
    return bare.replaceFirst("(?s)^\\W*(\\w*).*", "$1").toUpperCase(Locale.ROOT);
  }
}
