package feeds;

import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;

/** Main code with JTA transactions. Like Hibernate, it takes a connection for each statement. */
public class Feeds {
  private final DataSource pool;
  private final TransactionManager manager;

  /** Lets a test overlap two real calls after their checks. */
  public volatile Runnable afterCheck = () -> {};

  public interface Work {
    void run() throws Exception;
  }

  public Feeds(DataSource pool, TransactionManager manager) {
    this.pool = pool;
    this.manager = manager;
  }

  public static int read(DataSource source, String query) throws SQLException {
    try (Connection connection = source.getConnection();
        ResultSet row = connection.createStatement().executeQuery(query)) {
      row.next();
      return row.getInt(1);
    }
  }

  public static void write(DataSource source, String text) throws SQLException {
    try (Connection connection = source.getConnection()) {
      connection.createStatement().execute(text);
    }
  }

  private void inTransaction(Work work) throws Exception {
    manager.begin();
    try {
      work.run();
    } catch (Exception e) {
      manager.rollback();
      throw e;
    }
    manager.commit();
  }

  private void addIfAbsent() throws SQLException {
    int count = read(pool, "select count(*) from subscription");
    afterCheck.run();
    if (count == 0) {
      write(pool, "insert into subscription values (1)");
    }
  }

  private void lockAndAdd() throws SQLException {
    read(pool, "select id from reader");
    afterCheck.run();
    read(pool, "select id from reader for update");
    if (read(pool, "select count(*) from subscription") == 0) {
      write(pool, "insert into subscription values (1)");
    }
  }

  public void racySubscribe() throws Exception {
    inTransaction(this::addIfAbsent);
  }

  /** Its lock lasts until the commit of the JTA transaction. */
  public void subscribeUnderLock() throws Exception {
    inTransaction(this::lockAndAdd);
  }

  public void subscribeInCallersTransaction() throws Exception {
    lockAndAdd();
  }

  public void subscribeAndRollBack() throws Exception {
    manager.begin();
    addIfAbsent();
    manager.rollback();
  }

  public void subscribeAndSend(XAResource broker) throws Exception {
    inTransaction(
        () -> {
          addIfAbsent();
          manager.getTransaction().enlistResource(broker);
        });
  }

  public void subscribeInTwoDatabases(DataSource other) throws Exception {
    inTransaction(
        () -> {
          addIfAbsent();
          read(other, "select 1");
        });
  }

  public void subscribeWith(UserTransaction unknown) throws Exception {
    unknown.begin();
    addIfAbsent();
    unknown.commit();
  }

  public void racySubscribeWithXa(XADataSource source) throws Exception {
    XAConnection xa = source.getXAConnection();
    try (Connection connection = xa.getConnection()) {
      manager.begin();
      manager.getTransaction().enlistResource(xa.getXAResource());
      if (!connection.createStatement().executeQuery("select 1 from subscription").next()) {
        connection.createStatement().execute("insert into subscription values (1)");
      }
      manager.commit();
    } finally {
      xa.close();
    }
  }

  /** It uses no JTA. */
  public static void racyVote(DataSource source) throws SQLException {
    write(source, "update reader set votes = " + (read(source, "select votes from reader") + 1));
  }
}
