package dev.redflag.rows.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/**
 * What a rehearsed call gets from an {@code XADataSource}. If the program keeps it beyond the
 * rehearsal, it passes all calls to a real one.
 */
final class VirtualXaConnection implements InvocationHandler {
  private final SqlSupplier<XAConnection> opener;
  private final VirtualResource resource;
  private final XAResource visibleResource;
  private @Nullable XAConnection successor;

  private VirtualXaConnection(Loan loan, Loan.Source source, SqlSupplier<XAConnection> opener) {
    this.opener = opener;
    this.resource =
        new VirtualResource(new VirtualConnection(loan, source, () -> successor().getConnection()));
    this.visibleResource = (XAResource) DriverObject.proxy(XAResource.class, this);
  }

  /** Returns a connection in place of the one that the opener would return. */
  static Object open(Loan loan, Object key, SqlSupplier<XAConnection> opener) throws SQLException {
    Loan.Source source =
        loan.open(
            key,
            () -> {
              XAConnection real = opener.get();
              Connection connection = real.getConnection();
              return JtaGate.closingWith(
                  connection,
                  () -> {
                    real.close();
                    return true;
                  });
            });
    return DriverObject.proxy(XAConnection.class, new VirtualXaConnection(loan, source, opener));
  }

  /** Returns the resource behind the visible one, or null if that belongs to no running call. */
  @Nullable VirtualResource resource() {
    return resource.connection.hasOutlivedRehearsal() ? null : resource;
  }

  private synchronized XAConnection successor() throws SQLException {
    if (successor == null) {
      successor = opener.get();
    }
    return successor;
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] given)
      throws Throwable {
    @Nullable Object[] arguments = given == null ? new Object[0] : given;
    Object answer = DriverObject.answerAboutProxy(proxy, method.getName(), arguments);
    if (answer != null) {
      return answer;
    }
    boolean hasOutlived = resource() == null;
    try {
      if (proxy instanceof XAResource) {
        return method.invoke(hasOutlived ? successor().getXAResource() : resource, arguments);
      } else if (hasOutlived) {
        return method.invoke(successor(), arguments);
      }
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
    if (method.getName().equals("close")) {
      resource.connection.visible.close();
    }
    return switch (method.getName()) {
      case "getConnection" -> resource.connection.reopen();
      case "getXAResource" -> visibleResource;
      default -> null; // A listener gets no event.
    };
  }
}
