package dev.redflag.rows.jdbc;

import java.sql.SQLException;

/** Work that uses a real connection, and always has a result. */
interface SqlSupplier<T> {
  T get() throws SQLException;
}
