package dev.redflag.rows.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings of a connection, as the program sees them. */
final class ConnectionState {
  volatile boolean autoCommit;
  volatile int isolation;
  volatile boolean readOnly;
  volatile boolean isClosed;

  /** The latest call of each setter. */
  private final Map<String, Invocation> setters =
      Collections.synchronizedMap(new LinkedHashMap<>());

  ConnectionState(Loan.Source source) {
    this.autoCommit = source.autoCommit();
    this.isolation = source.isolation();
  }

  void remember(Invocation setter) {
    setters.put(setter.method().getName(), setter);
  }

  /** Makes a new real connection act as the virtual one did, and returns it. */
  Connection applyTo(Connection real) throws SQLException {
    for (Invocation setter : List.copyOf(setters.values())) {
      try {
        setter.on(real);
      } catch (SQLException e) {
        // The driver does not support it, so it would have had no effect without a rehearsal
        // either.
      }
    }
    real.setAutoCommit(autoCommit);
    return real;
  }
}
