package feeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionSynchronizationRegistryImple;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.narayana.NarayanaTransactionIntegration;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.UserTransaction;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import javax.sql.XADataSource;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.xa.PGXADataSource;

public class FeedsTests {
  static final String URL = System.getProperty("url", "jdbc:h2:mem:feeds;DB_CLOSE_DELAY=-1");

  static class WithoutJta {
    @Test
    void votes() throws Exception {
      Class.forName(
          "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionManagerImple",
          false,
          getClass().getClassLoader());
      new Unknown();
      JdbcDataSource source = new JdbcDataSource();
      source.setURL("jdbc:h2:mem:votes;DB_CLOSE_DELAY=-1");
      try (var connection = source.getConnection()) {
        connection
            .createStatement()
            .execute("create table reader (votes int); insert into reader values (0)");
      }
      Feeds.racyVote(source);
    }
  }

  static class Unknown implements UserTransaction {
    int commits;

    public void begin() {}

    public void commit() {
      commits++;
    }

    public void rollback() {}

    public void setRollbackOnly() {}

    public int getStatus() {
      return Status.STATUS_NO_TRANSACTION;
    }

    public void setTransactionTimeout(int seconds) {}
  }

  static class Broker implements XAResource {
    int commits;

    public void start(Xid xid, int flags) {}

    public void end(Xid xid, int flags) {}

    public int prepare(Xid xid) {
      return XA_OK;
    }

    public void commit(Xid xid, boolean onePhase) {
      commits++;
    }

    public void rollback(Xid xid) {}

    public void forget(Xid xid) {}

    public Xid[] recover(int flags) {
      return new Xid[0];
    }

    public boolean isSameRM(XAResource other) {
      return other == this;
    }

    public int getTransactionTimeout() {
      return 0;
    }

    public boolean setTransactionTimeout(int seconds) {
      return false;
    }
  }

  static class WithAgroal {
    static {
      System.setProperty("CoordinatorEnvironmentBean.transactionStatusManagerEnable", "false");
    }

    final TransactionManager manager = com.arjuna.ats.jta.TransactionManager.transactionManager();
    AgroalDataSource pool;
    Feeds feeds;

    AgroalDataSource poolOf(String url, Class<?> provider) throws SQLException {
      var integration =
          new NarayanaTransactionIntegration(
              manager, new TransactionSynchronizationRegistryImple());
      return AgroalDataSource.from(
          new AgroalDataSourceConfigurationSupplier()
              .connectionPoolConfiguration(
                  settings ->
                      settings
                          .maxSize(4)
                          .transactionIntegration(integration)
                          .connectionFactoryConfiguration(
                              factory -> factory.jdbcUrl(url).connectionProviderClass(provider))));
    }

    @BeforeEach
    void createTables() throws SQLException {
      pool = poolOf(URL, null);
      feeds = new Feeds(pool, manager);
      try (var connection = pool.getConnection()) {
        connection
            .createStatement()
            .execute(
                "drop table if exists reader; drop table if exists subscription;"
                    + " create table reader (id int primary key); insert into reader values (1);"
                    + " create table subscription (reader int)");
      }
    }

    @AfterEach
    void close() {
      assertEquals(0, pool.getMetrics().activeCount());
      pool.close();
    }

    void assertSubscriptions(int expected) throws SQLException {
      assertEquals(expected, Feeds.read(pool, "select count(*) from subscription"));
    }

    /** Shows what two real connections leave, so that the rehearsals can be compared with it. */
    void overlap(Feeds.Work call) throws Exception {
      try (var connection = pool.getConnection()) {
        connection.createStatement().execute("delete from subscription");
      }
      feeds.afterCheck = new Phaser(2)::arriveAndAwaitAdvance;
      Callable<Object> task =
          () -> {
            call.run();
            return null;
          };
      ExecutorService threads = Executors.newFixedThreadPool(2);
      for (Future<Object> result : threads.invokeAll(List.of(task, task))) {
        result.get();
      }
      threads.shutdown();
    }

    @Test
    void racy() throws Exception {
      feeds.racySubscribe();
      assertSubscriptions(1);
      overlap(feeds::racySubscribe);
      assertSubscriptions(2);
    }

    @Test
    void underLock() throws Exception {
      feeds.subscribeUnderLock();
      overlap(feeds::subscribeUnderLock);
      assertSubscriptions(1);
    }

    @Test
    void inTransactionOfTest() throws Exception {
      manager.begin();
      assertSubscriptions(0);
      feeds.subscribeInCallersTransaction();
      assertSubscriptions(1);
      manager.rollback();
      assertSubscriptions(0);
    }

    @Test
    void rollsBack() throws Exception {
      feeds.subscribeAndRollBack();
      assertSubscriptions(0);
    }

    @Test
    void sends() throws Exception {
      Broker broker = new Broker();
      feeds.subscribeAndSend(broker);
      assertEquals(1, broker.commits);
      assertSubscriptions(1);
    }

    @Test
    void twoDatabases() throws Exception {
      try (AgroalDataSource other = poolOf("jdbc:h2:mem:other", JdbcDataSource.class)) {
        feeds.subscribeInTwoDatabases(other);
      }
      assertSubscriptions(1);
    }

    @Test
    void unknownManager() throws Exception {
      Unknown unknown = new Unknown();
      feeds.subscribeWith(unknown);
      assertEquals(1, unknown.commits);
    }

    @Test
    void xa() throws Exception {
      JdbcDataSource h2 = new JdbcDataSource();
      PGXADataSource postgres = new PGXADataSource();
      XADataSource source = URL.contains(":h2:") ? h2 : postgres;
      if (source == h2) {
        h2.setURL(URL);
      } else {
        postgres.setUrl(URL);
      }
      feeds.racySubscribeWithXa(source);
      assertSubscriptions(1);
    }
  }
}
