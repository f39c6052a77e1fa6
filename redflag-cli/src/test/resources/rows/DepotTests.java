package depot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.mockito.ArgumentCaptor;
import org.mockito.MockedConstruction;
import org.mockito.Mockito;

public class DepotTests {
  @TestMethodOrder(MethodOrderer.MethodName.class)
  abstract static class WithTables {
    @BeforeEach
    void createTables() throws SQLException {
      execute(
          "drop table if exists stock",
          "drop table if exists trail",
          "create table stock (n int)",
          "create table trail (n int)",
          "insert into stock values (10)");
    }

    static Void execute(String... statements) throws SQLException {
      try (Connection connection = DriverManager.getConnection(Depot.URL);
          Statement statement = connection.createStatement()) {
        for (String text : statements) {
          statement.execute(text);
        }
      }
      return null;
    }

    static void assertValue(int expected, String query) throws SQLException {
      try (Connection connection = Depot.open()) {
        assertEquals(expected, Depot.read(connection, query));
      }
    }
  }

  static class Correct extends WithTables {
    @Test
    void rollsBackOnALazyPool() throws Exception {
      new Depot.LazyPool().tryToTake();
      Depot.OwnPool own = new Depot.OwnPool();
      own.tryToTake();
      for (int i = 0; i < 3; i++) {
        own.tryToTake();
      }
      assertValue(10, "select n from stock");
    }

    @Test
    void audits() throws Exception {
      new Depot.Audited().pay().get();
      assertValue(2, "select count(*) from trail where n = 2");
    }

    @Test
    void sharesAConnection() throws Exception {
      Depot.Shared shared = new Depot.Shared();
      shared.take();
      shared.kept.commit();
      assertValue(9, "select n from stock");
    }

    @Test
    void refuses() throws Exception {
      assertEquals(Depot.Busy.Answer.DONE, new Depot.Busy().take());
    }

    @Test
    @SuppressWarnings("unchecked")
    void captures() throws Exception {
      UnaryOperator<String> carrier = Mockito.mock(UnaryOperator.class);
      ArgumentCaptor<String> parcel = ArgumentCaptor.forClass(String.class);
      Mockito.when(carrier.apply(parcel.capture())).thenReturn("sent");
      try (MockedConstruction<Depot.Label> labels = Mockito.mockConstruction(Depot.Label.class)) {
        assertEquals("sent", Depot.ship(carrier));
        assertEquals(1, labels.constructed().size());
      }
      assertEquals(1, parcel.getAllValues().size());
    }

    @Test
    void writesOutOfSight() throws Exception {
      Depot.logInTask();
      assertValue(1, "select count(*) from trail");
      Depot.takeInTask();
      Depot.takeThrough(() -> execute("update stock set n = n - 1"));
      FutureTask<Object> task =
          new FutureTask<>(
              () -> {
                Depot.takeInThread();
                return null;
              });
      new Thread(task).start();
      task.get();
      assertValue(8, "select n from stock");
    }
  }

  static class Branching extends WithTables {
    @Test
    void buysAfterThreeQuotes() throws Exception {
      Depot.Order quote = new Depot.Order(Depot.Order.Kind.QUOTE);
      Depot.place(quote);
      Depot.place(quote);
      Depot.place(quote);
      Depot.place(new Depot.Order(Depot.Order.Kind.PURCHASE));
    }
  }

  static class Helped extends WithTables {
    private static void place(Depot.Order.Kind kind) throws SQLException {
      Depot.place(new Depot.Order(kind));
    }

    @Test
    void aQuotes() throws Exception {
      place(Depot.Order.Kind.QUOTE);
    }

    @Test
    void bQuotesAgain() throws Exception {
      place(Depot.Order.Kind.QUOTE);
    }

    @Test
    void cBuys() throws Exception {
      place(Depot.Order.Kind.PURCHASE);
    }
  }

  static class Failing extends WithTables {
    private static final Depot.Numbered SHARED = new Depot.Numbered();

    @Test
    void aIssues() throws Exception {
      SHARED.issue();
    }

    @Test
    void bCountsRehearsedCalls() {
      assertEquals(1, SHARED.last());
    }

    @Test
    void cIsWrong() {
      assertEquals(1, new Depot.Numbered().last());
    }
  }

  static class Damaging extends WithTables {
    @Test
    void aSettles() throws Exception {
      execute("create alias settle for 'depot.Depot.settle'");
      Depot.takeAndSettle();
    }

    @Test
    void bIssues() throws Exception {
      new Depot.Numbered().issue();
    }
  }

  static class Copying extends WithTables {
    @Test
    void loads() throws Exception {
      try (Connection connection = Depot.open()) {
        new Depot.Loader(connection).unwrap();
        new Depot.Loader(connection).cast();
      }
      assertValue(2, "select count(*) from trail");
    }
  }
}
