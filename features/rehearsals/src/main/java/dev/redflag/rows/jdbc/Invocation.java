package dev.redflag.rows.jdbc;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A call of a JDBC method, which can be made on any object of its interface. */
record Invocation(Method method, List<@Nullable Object> arguments) {
  Invocation(Method method, @Nullable Object[] arguments) {
    this(method, Arrays.asList(DriverObject.unwrap(arguments)));
  }

  @Nullable Object on(Object target) throws SQLException {
    return DriverCall.invoke(target, method, arguments.toArray());
  }
}
