package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The views, functions and triggers of a database, and its objects that ignore a rollback. Names
 * are compared without their schema, so a statement may reach less than this class says.
 */
final class Catalog {
  /** The first column of each query for the catalog. The others are a name and a source text. */
  private enum Kind {
    /** Text that counts as part of each statement that names it: a view, or a pure function. */
    VIEW,
    FUNCTION,
    /** Its name is that of its table. */
    TRIGGER,
    /** A table without transactions, or a function that leaves the database. */
    IRREVERSIBLE,
    /** A constraint that a commit may check. It has no name. */
    DEFERRED
  }

  private record Definition(Kind kind, String text) {}

  private static final String POSTGRESQL =
      """
      select case when proname like 'dblink%' or not (lanpltrusted or lanname in ('c', 'internal'))
          then 'IRREVERSIBLE' when provolatile = 'v' then 'FUNCTION' else 'VIEW' end,
        proname || '(', case when lanpltrusted then prosrc when provolatile = 'v' then '' else ' ' end
        from pg_proc p join pg_language l on l.oid = prolang where p.oid >= 16384
      union all select 'TRIGGER', relname, pg_get_triggerdef(t.oid)
        from pg_trigger t join pg_class c on c.oid = tgrelid where not tgisinternal
      union all select case ev_type when '1' then 'VIEW' else 'TRIGGER' end, relname, pg_get_ruledef(r.oid)
        from pg_rewrite r join pg_class c on c.oid = ev_class where r.oid >= 16384
      union all (select 'DEFERRED', '', '' from pg_constraint where condeferrable limit 1)
      union all select 'IRREVERSIBLE', relname, ''
        from pg_foreign_table join pg_class c on c.oid = ftrelid
      union all select 'IRREVERSIBLE', 'setval(', ''
      """;

  private static final String MYSQL_SYSTEM =
      "('mysql', 'sys', 'information_schema', 'performance_schema')";

  private static final String MYSQL_FUNCTIONS =
      "select 'FUNCTION', concat(routine_name, '('), routine_definition from information_schema.routines"
          + " where routine_schema not in "
          + MYSQL_SYSTEM;

  private static final String MYSQL =
      """
      select 'TRIGGER', event_object_table, action_statement
        from information_schema.triggers where trigger_schema not in SYSTEM
      union all select 'VIEW', table_name, view_definition
        from information_schema.views where table_schema not in SYSTEM
      union all select 'IRREVERSIBLE', table_name, ''
        from information_schema.tables where table_schema not in SYSTEM
        and engine in (select engine from information_schema.engines where transactions <> 'YES')
      union all select 'IRREVERSIBLE', 'setval(', ''
      """
          .replace("SYSTEM", MYSQL_SYSTEM);

  private static final String H2 =
      """
      SELECT 'FUNCTION', ROUTINE_NAME || '(', '' FROM INFORMATION_SCHEMA.ROUTINES
      UNION ALL SELECT 'TRIGGER', EVENT_OBJECT_TABLE, '' FROM INFORMATION_SCHEMA.TRIGGERS
      UNION ALL SELECT 'VIEW', TABLE_NAME, VIEW_DEFINITION FROM INFORMATION_SCHEMA.VIEWS
        WHERE UPPER(TABLE_SCHEMA) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG')
      UNION ALL SELECT 'IRREVERSIBLE', TABLE_NAME, '' FROM INFORMATION_SCHEMA.TABLES
        WHERE STORAGE_TYPE = 'TABLE LINK'
      """;

  private static final String H2_VERSION_1 =
      H2.replace("ROUTINE_NAME", "ALIAS_NAME")
          .replace("ROUTINES", "FUNCTION_ALIASES")
          .replace("EVENT_OBJECT_TABLE", "TABLE_NAME")
          .replace("STORAGE_TYPE", "TABLE_TYPE");

  /** The clause {@code ON CONFLICT ROLLBACK} of a table acts like a trigger. */
  private static final String SQLITE =
      """
      select case type when 'view' then 'VIEW' else 'TRIGGER' end, tbl_name, sql
        from (select * from sqlite_master union all select * from sqlite_temp_master)
        where type in ('view', 'trigger') or sql like '%conflict%rollback%'
      """;

  private static final Pattern WORD = Pattern.compile("([\\p{L}\\p{N}_$]++)[\"`]?\\s*+(\\()?");
  private static final Pattern WRITES =
      Sql.keywords("\\b(insert|delete|merge|truncate|(?<!for |key )update)\\b");
  private static final Pattern LOCKS =
      Sql.keywords(
          "\\bfor\\s+(no\\s+key\\s+|key\\s+)?(update|share)\\b|\\block\\s+(table|in)\\b|advisory_xact_lock");
  private static final Pattern DYNAMIC = Sql.keywords("\\bexecute\\b(?!\\s+(function|procedure))");
  private static final Pattern ENDS_TRANSACTION =
      Sql.keywords("\\b(or|conflict|raise\\s*\\()\\s*rollback\\b");

  private final Map<String, List<Definition>> definitions = new HashMap<>();
  private final Map<String, Reach> byShape = new HashMap<>();

  private Catalog() {}

  static Catalog read(Connection connection, Dialect dialect) throws SQLException {
    Catalog catalog = new Catalog();
    DatabaseMetaData database = connection.getMetaData();
    switch (dialect) {
      case H2 ->
          catalog.addAll(connection, database.getDatabaseMajorVersion() < 2 ? H2_VERSION_1 : H2);
      case POSTGRESQL -> catalog.addAll(connection, POSTGRESQL);
      case INNODB, INNODB_WITH_SNAPSHOT_ISOLATION -> {
        catalog.addAll(connection, MYSQL);
        try {
          catalog.addAll(connection, MYSQL_FUNCTIONS);
        } catch (SQLException e) {
          if (!"42S02"
              .equals(e.getSQLState())) { // A server without system tables has no functions.
            throw e;
          }
        }
      }
      case SQLITE -> catalog.addAll(connection, SQLITE);
      case OTHER -> {
        try (ResultSet functions = database.getFunctions(null, connection.getSchema(), "%")) {
          while (functions.next()) {
            catalog.add(Kind.FUNCTION, functions.getString("FUNCTION_NAME") + '(', "");
          }
        }
      }
    }
    return catalog;
  }

  private void addAll(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        add(Kind.valueOf(rows.getString(1)), rows.getString(2), rows.getString(3));
      }
    }
  }

  /** The text is null or empty if it is not SQL, or if the user may not read it. */
  private void add(Kind kind, String name, @Nullable String text) {
    // Statements are split into words, so a name with spaces is known by its first word.
    definitions
        .computeIfAbsent(
            name.toLowerCase(Locale.ROOT).replaceFirst("(?<=.)[^\\p{L}\\p{N}_$(].*", ""),
            key -> new ArrayList<>())
        .add(new Definition(kind, text == null ? "" : text));
  }

  /** Returns the words of a text in lower case, and each one before a parenthesis also with it. */
  static Set<String> wordsOf(String text) {
    Set<String> words = new LinkedHashSet<>();
    for (Matcher word = WORD.matcher(text.toLowerCase(Locale.ROOT)); word.find(); ) {
      words.add(word.group(1));
      if (word.group(2) != null) {
        words.add(word.group(1) + '(');
      }
    }
    return words;
  }

  boolean hasDeferredConstraints() {
    return definitionsOf("", Kind.DEFERRED).findAny().isPresent();
  }

  Reach reachOf(Sql sql) {
    return byShape.computeIfAbsent(sql.shape(), key -> follow(sql));
  }

  private Reach follow(Sql sql) {
    Set<String> names = wordsOf(sql.bare());
    String called = expand(names, false);
    String function = firstOf(names, Kind.FUNCTION).replace("(", "");
    boolean isOpaque = !function.isEmpty() && isOpaque(names, Kind.FUNCTION);
    boolean writesInFunction = !function.isEmpty() && WRITES.matcher(called).find();
    boolean mayWrite = sql.writes() || writesInFunction || isOpaque;
    String code = mayWrite ? expand(names, true) : called;
    boolean firesTrigger = mayWrite && !firstOf(names, Kind.TRIGGER).isEmpty();
    return new Reach(
        names,
        function,
        sql.locks() || writesInFunction || LOCKS.matcher(called).find(),
        writesInFunction,
        firesTrigger,
        isOpaque(names, Kind.FUNCTION)
            || (firesTrigger && isOpaque(names, Kind.TRIGGER))
            || DYNAMIC.matcher(code).find(),
        obstacleTo(sql.bare() + code, firstOf(names, Kind.IRREVERSIBLE), mayWrite));
  }

  private static @Nullable String obstacleTo(String code, String irreversible, boolean mayWrite) {
    if (irreversible.endsWith("(")) {
      return "a rollback may not undo the function " + irreversible.replace("(", "");
    } else if (mayWrite && !irreversible.isEmpty()) {
      return "the table " + irreversible + " has no transactions";
    }
    return ENDS_TRANSACTION.matcher(code).find()
        ? "a conflict would roll back the whole transaction"
        : null;
  }

  /** Adds the words of all definitions that some names lead to, and returns their texts. */
  private String expand(Set<String> names, boolean withTriggers) {
    StringBuilder code = new StringBuilder();
    Deque<String> pending = new ArrayDeque<>(names);
    while (!pending.isEmpty()) {
      for (Definition definition : definitions.getOrDefault(pending.remove(), List.of())) {
        if (withTriggers || definition.kind != Kind.TRIGGER) {
          code.append('\n').append(definition.text);
          wordsOf(definition.text).stream().filter(names::add).forEach(pending::add);
        }
      }
    }
    return code.toString();
  }

  private Stream<Definition> definitionsOf(String name, Kind kind) {
    return definitions.getOrDefault(name, List.of()).stream().filter(one -> one.kind == kind);
  }

  private String firstOf(Set<String> names, Kind kind) {
    return names.stream()
        .filter(name -> definitionsOf(name, kind).findAny().isPresent())
        .findFirst()
        .orElse("");
  }

  private boolean isOpaque(Set<String> names, Kind kind) {
    return names.stream()
        .flatMap(name -> definitionsOf(name, kind))
        .anyMatch(definition -> definition.text.isEmpty());
  }
}
