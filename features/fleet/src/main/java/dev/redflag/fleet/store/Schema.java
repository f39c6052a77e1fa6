package dev.redflag.fleet.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a database contains, as far as that decides whether Redflag may use it. */
@NullMarked
enum Schema {
  /** Nothing yet, or a store that needs migrating. */
  OLDER,
  /** A store of this version. */
  CURRENT,
  /** A store that a newer version of Redflag has migrated. */
  NEWER,
  /** Another application's tables or migration history. */
  FOREIGN;

  /** Redflag's migrations, in order. Add each new one here. */
  static final List<String> MIGRATIONS =
      List.of(
          "V1__runs_pairs_and_findings.sql",
          "V2__scale_and_anchors.sql",
          "V3__retired_pairs.sql",
          "V4__late_waits.sql");

  private static final String HISTORY = "flyway_schema_history";
  private static final String FILE_TABLES =
      "select name from sqlite_master where type in ('table', 'view')"
          + " and name not like 'sqlite\\_%' escape '\\'";
  private static final String SERVER_TABLES =
      "select tablename from pg_tables where schemaname = any (current_schemas(false))";

  /** Inspects a database without changing it. */
  static Schema of(Connection connection, boolean isFile) throws SQLException {
    List<String> tables = column(connection, isFile ? FILE_TABLES : SERVER_TABLES);
    if (!tables.contains(HISTORY)) {
      // On a server Flyway decides this, because it knows which tables belong to extensions.
      return isFile && !tables.isEmpty() ? FOREIGN : OLDER;
    }
    boolean hasOurTables = tables.contains("program_version") || tables.contains("seen_site");
    if (column(connection, "select 1 from " + HISTORY + " limit 1").isEmpty()) {
      return tables.size() == 1 || hasOurTables ? OLDER : FOREIGN;
    }
    if (!hasColumn(connection, "script")) {
      return FOREIGN;
    }
    List<String> applied =
        column(
            connection,
            "select script from "
                + HISTORY
                + " where success and version is not null"
                + " order by installed_rank");
    int common = Math.min(applied.size(), MIGRATIONS.size());
    if (!applied.subList(0, common).equals(MIGRATIONS.subList(0, common))) {
      return FOREIGN;
    }
    if (applied.size() == MIGRATIONS.size()) {
      return CURRENT;
    }
    return applied.size() > MIGRATIONS.size() ? NEWER : OLDER;
  }

  private static List<String> column(Connection connection, String query) throws SQLException {
    return new Sql(connection, false).texts(query).stream().map(row -> row[0]).toList();
  }

  private static boolean hasColumn(Connection connection, String name) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select * from " + HISTORY + " limit 1")) {
      for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
        if (rows.getMetaData().getColumnName(i).equalsIgnoreCase(name)) {
          return true;
        }
      }
      return false;
    }
  }
}
