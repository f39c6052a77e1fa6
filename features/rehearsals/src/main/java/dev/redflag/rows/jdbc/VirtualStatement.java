package dev.redflag.rows.jdbc;

import dev.redflag.twins.shared.Hidden;
import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A statement of a {@link VirtualConnection}. It passes each execution to the transaction. */
final class VirtualStatement implements InvocationHandler {

  final Statement visible;

  private final VirtualConnection connection;
  private final Invocation creation;
  private final @Nullable Sql prepared;
  private final Map<Integer, Invocation> setters = new HashMap<>();
  private final List<SqlCommand> batch = new ArrayList<>();
  private final Statement real;

  /** The statement that has the latest results, which the schedule may have chosen. */
  private Statement answering;

  private @Nullable Statement successor;

  /** Creates a statement with a method of {@code Connection}. The hooks are off. */
  VirtualStatement(VirtualConnection connection, Method method, @Nullable Object[] arguments)
      throws SQLException {
    this.connection = connection;
    this.creation = new Invocation(method, arguments);
    this.prepared =
        (arguments.length > 0 && arguments[0] instanceof String sql)
            ? Sql.of(sql, connection.database.quoting)
            : null;
    this.real = create();
    this.answering = real;
    this.visible = (Statement) DriverObject.proxy(method.getReturnType(), this);
  }

  private Statement create() throws SQLException {
    synchronized (connection.database) {
      connection.loan.check();
      return connection.database.keep(
          (Statement) Objects.requireNonNull(creation.on(connection.database.connection)));
    }
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given)
      throws SQLException {
    @Nullable Object[] arguments = given == null ? new Object[0] : given;
    Object answer = DriverObject.answerAboutProxy(proxy, method.getName(), arguments);
    if (answer != null) {
      return answer;
    } else if (!connection.hasOutlivedRehearsal()) {
      return Hidden.call(() -> call(method, arguments));
    }
    if (successor == null) {
      Statement created = (Statement) Objects.requireNonNull(creation.on(connection.visible));
      for (Invocation setter : setters.values()) {
        setter.on(created);
      }
      successor = created;
    }
    return DriverCall.invoke(successor, method, arguments);
  }

  private @Nullable Object call(Method method, @Nullable Object[] arguments) throws SQLException {
    String name = method.getName();
    Invocation invocation = new Invocation(method, arguments);
    if (name.startsWith("execute")) {
      return execute(invocation);
    } else if (name.equals("setQueryTimeout")) {
      return null; // H2 would keep it for the whole connection.
    } else if (name.equals("addBatch")) {
      batch.add(new SqlCommand(sqlOf(invocation), parameters(), null));
    } else if (name.equals("close")) {
      connection.database.forget(real);
    } else if (name.equals("clearBatch")) {
      batch.clear();
    } else if (name.startsWith("set")
        && arguments.length > 1
        && arguments[0] instanceof Integer index) {
      setters.put(index, invocation);
    }
    Statement target = name.startsWith("get") ? answering : real;
    return new DriverObject(target, connection, visible).call(method, arguments);
  }

  private @Nullable Object execute(Invocation invocation) throws SQLException {
    List<SqlCommand> commands = List.copyOf(batch);
    if (!invocation.method().getName().endsWith("Batch")) {
      List<Invocation> bound = List.copyOf(setters.values());
      commands =
          List.of(new SqlCommand(sqlOf(invocation), parameters(), () -> repeat(bound, invocation)));
    } else if (commands.isEmpty()) {
      return invocation.method().getReturnType() == int[].class ? new int[0] : new long[0];
    } else {
      batch.clear();
    }
    SqlCommand.Answer answer =
        connection.transaction().execute(commands, real, () -> executeOn(real, invocation));
    answering = answer.statement();
    return new DriverObject(answering, connection, visible)
        .wrap(invocation.method().getReturnType(), answer.result());
  }

  /** The caller holds the database's monitor, so no statement can follow the final rollback. */
  private SqlCommand.Answer executeOn(Statement statement, Invocation invocation)
      throws SQLException {
    connection.loan.check();
    return new SqlCommand.Answer(statement, invocation.on(statement));
  }

  private SqlCommand.Answer repeat(List<Invocation> bound, Invocation invocation)
      throws SQLException {
    Statement copy = create();
    for (Invocation setter : bound) {
      setter.on(copy);
    }
    return connection.database.execute(() -> executeOn(copy, invocation));
  }

  private Sql sqlOf(Invocation invocation) throws SQLException {
    if (!invocation.arguments().isEmpty() && invocation.arguments().get(0) instanceof String text) {
      return Sql.of(text, connection.database.quoting);
    } else if (prepared == null) {
      throw new SQLException("the statement has no text");
    }
    return prepared;
  }

  private Map<Integer, String> parameters() {
    Map<Integer, String> values = new HashMap<>();
    setters.forEach(
        (index, setter) ->
            values.put(
                index,
                setter.method().getName().equals("setNull")
                    ? "null"
                    : literalOf(setter.arguments().get(1))));
    return values;
  }

  private static String literalOf(@Nullable Object value) {
    if (value instanceof byte[] bytes) {
      return "x'" + HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, 1_024)) + "'";
    } else if (value instanceof Reader
        || value instanceof InputStream
        || value instanceof Blob
        || value instanceof Clob) {
      return "?";
    }
    return (value == null || value instanceof Number || value instanceof Boolean)
        ? String.valueOf(value)
        : "'" + value + "'";
  }
}
