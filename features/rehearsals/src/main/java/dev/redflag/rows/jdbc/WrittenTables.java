package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The tables that a rehearsal writes in one database. Callers hold the monitor of the database. */
final class WrittenTables {
  private final Connection connection;
  private final Dialect dialect;
  private final Map<Table, TableImage> images = new LinkedHashMap<>();
  private final Map<Table, IdentityCounter> counters = new HashMap<>();
  private final Map<Table, Set<String>> parents = new HashMap<>();

  /** The tables that a trigger or a cascade may have changed before their image was read. */
  private final Set<Table> unconfirmed = new HashSet<>();

  private boolean mayHaveHiddenWrites;

  WrittenTables(Connection connection, Dialect dialect) {
    this.connection = connection;
    this.dialect = dialect;
  }

  boolean contains(Table table) {
    return images.containsKey(table);
  }

  /** Records the state of a table, before its first write. */
  void add(Table table, String spelling) throws SQLException {
    images.put(table, new TableImage(connection, spelling));
    if (mayHaveHiddenWrites) {
      unconfirmed.add(table);
    }
    IdentityCounter counter =
        dialect == Dialect.H2 ? IdentityCounter.of(connection, table, spelling) : null;
    if (counter != null) {
      counters.put(table, counter);
    }
  }

  /** Notes a statement that is about to run. An update or a delete may cascade to other tables. */
  void beforeStatement(Sql sql, Reach reach) {
    mayHaveHiddenWrites |=
        reach.firesTrigger()
            || !reach.function().isEmpty()
            || (sql.writes() && sql.kind() != Sql.Kind.INSERT);
  }

  /** Checks the unconfirmed images after a rollback, and returns true if it has replaced one. */
  boolean correctImages() throws SQLException {
    boolean hasReplaced = false;
    for (Table table : unconfirmed) {
      TableImage image = imageOf(table);
      if (!image.readChange().isEmpty()) {
        images.put(table, new TableImage(connection, image.spelling));
        hasReplaced = true;
      }
    }
    unconfirmed.clear();
    mayHaveHiddenWrites = false;
    return hasReplaced;
  }

  TableImage imageOf(Table table) {
    return Objects.requireNonNull(images.get(table));
  }

  /** Returns the names of the tables that the foreign keys of a table refer to. */
  Set<String> parentsOf(Table table) throws SQLException {
    Set<String> names = parents.get(table);
    if (names == null) {
      names = new HashSet<>();
      String[] path = imageOf(table).spelling.split("\\.", -1);
      String schema = path.length > 1 ? storedName(path[path.length - 2]) : null;
      String catalog = schema == null ? connection.getCatalog() : schema;
      try (ResultSet keys =
          connection
              .getMetaData()
              .getImportedKeys(
                  dialect.isInnoDb() ? catalog : null, schema, storedName(path[path.length - 1]))) {
        while (keys.next()) {
          names.add(keys.getString("PKTABLE_NAME").toLowerCase(Locale.ROOT));
        }
      }
      parents.put(table, names);
    }
    return names;
  }

  private String storedName(String spelling) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    if (spelling.matches("[\"`].*")) {
      return spelling.substring(1, spelling.length() - 1);
    } else if (database.storesUpperCaseIdentifiers()) {
      return spelling.toUpperCase(Locale.ROOT);
    }
    return database.storesLowerCaseIdentifiers() ? spelling.toLowerCase(Locale.ROOT) : spelling;
  }

  /** Returns true if the keys that inserts have taken from a table's counter stay used. */
  boolean losesKeys(Table table) {
    return dialect != Dialect.SQLITE
        && !counters.containsKey(table)
        && imageOf(table).columns.stream().anyMatch(TableImage.Column::isGenerated);
  }

  List<String> names() {
    return images.keySet().stream().map(Table::name).toList();
  }

  /** Returns the names of the tables that are not as they were before their first write. */
  List<String> readChanged() throws SQLException {
    List<String> changed = new ArrayList<>();
    for (Map.Entry<Table, TableImage> image : images.entrySet()) {
      if (!unconfirmed.contains(image.getKey()) && !image.getValue().readChange().isEmpty()) {
        changed.add(image.getKey().name());
      }
    }
    return changed;
  }

  void restoreCounters() throws SQLException {
    for (IdentityCounter counter : counters.values()) {
      counter.restore(connection);
    }
  }
}
