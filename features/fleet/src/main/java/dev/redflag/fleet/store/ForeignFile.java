package dev.redflag.fleet.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteDataSource;

/**
 * Tells databases of others from stores before anybody opens them to write, for to do so sets their
 * journal's mode. The look itself changes nothing, and leaves no file. Only SQLite may open the
 * file: closing any other descriptor of it would drop the POSIX locks that SQLite holds in this
 * process.
 */
final class ForeignFile {
  private static final String BUSY_MILLIS = "20000";

  private ForeignFile() {}

  /** Returns what the file contains, or OLDER if that cannot be seen without opening it fully. */
  static Schema schemaOf(Path file) {
    try {
      if (!Files.isRegularFile(file) || Files.size(file) == 0) {
        return Schema.OLDER;
      }
      if (!Files.exists(index(file))) {
        // An ordinary read would create the write-ahead log and its index.
        Schema schema = look("file://" + file.toUri().getRawPath() + "?immutable=1");
        if (!Files.exists(index(file))) {
          return schema;
        }
      }
      return look(file.toString());
    } catch (IOException | SQLException e) {
      return Schema.OLDER; // opening it reports the cause
    }
  }

  /** The index of the journal, which is there while the file is in use. */
  private static Path index(Path file) {
    return file.resolveSibling(file.getFileName() + "-shm");
  }

  private static Schema look(String name) throws SQLException {
    Properties pragmas = new Properties();
    pragmas.put("busy_timeout", BUSY_MILLIS);
    pragmas.put("open_mode", "1"); // SQLITE_OPEN_READONLY
    SqliteLibrary.unpackPrivately();
    SQLiteDataSource source = new SQLiteDataSource(new SQLiteConfig(pragmas));
    source.setUrl("jdbc:sqlite:" + name);
    try (Connection connection = source.getConnection()) {
      return Schema.of(connection, true);
    }
  }
}
