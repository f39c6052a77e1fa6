package dev.redflag.rows.jdbc;

import dev.redflag.twins.shared.Hidden;
import java.sql.SQLException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * What a JTA transaction enlists for a virtual connection. It is that transaction's only resource,
 * so the manager commits it in one phase, and logs nothing.
 */
final class VirtualResource implements XAResource {
  final VirtualConnection connection;

  VirtualResource(VirtualConnection connection) {
    this.connection = connection;
  }

  @Override
  public void start(Xid xid, int flags) {
    connection.enlist();
  }

  @Override
  public void end(Xid xid, int flags) {}

  @Override
  public int prepare(Xid xid) throws XAException {
    connection.loan.stop(JtaGate.SECOND_RESOURCE);
    throw new XAException(XAException.XA_RBROLLBACK);
  }

  @Override
  public void commit(Xid xid, boolean onePhase) throws XAException {
    try {
      Hidden.call(() -> connection.complete(true));
    } catch (SQLException e) {
      throw (XAException) new XAException(XAException.XA_RBROLLBACK).initCause(e);
    }
  }

  @Override
  public void rollback(Xid xid) {
    try {
      Hidden.call(() -> connection.complete(false));
    } catch (SQLException e) {
      connection.loan.stop("its JTA transaction could not be rolled back");
    }
  }

  @Override
  public void forget(Xid xid) {}

  @Override
  public Xid[] recover(int flags) {
    return new Xid[0];
  }

  @Override
  public boolean isSameRM(XAResource other) {
    return equals(other);
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  @Override
  public boolean setTransactionTimeout(int seconds) {
    return false;
  }
}
