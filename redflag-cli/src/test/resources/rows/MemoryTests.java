package memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.Queue;
import org.jctools.queues.atomic.MpscLinkedAtomicQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

public class MemoryTests {
  abstract static class WithTables {
    @BeforeEach
    void createTables() throws SQLException {
      Memory.write(
          "drop all objects; create table account (cents int); insert into account values (100);"
              + " create table payout (cents int); create table club (likes int); insert into club values (0)");
    }

    static void assertValue(int expected, String query) throws SQLException {
      assertEquals(expected, Memory.read(query));
    }
  }

  static class Queues extends WithTables {
    @Test
    void blockingQueue() throws Exception {
      Memory.Queued payouts = new Memory.Queued();
      payouts.withdraw(10);
      payouts.finish();
      assertValue(1, "select count(*) from payout");
    }

    @Test
    void list() throws Exception {
      Memory.Listed payouts = new Memory.Listed();
      payouts.withdraw(10);
      payouts.finish();
      assertValue(1, "select count(*) from payout");
    }

    @Test
    void staticQueue() throws Exception {
      Memory.Batched.withdraw(10);
      Memory.Batched.flush();
      assertValue(1, "select count(*) from payout");
    }

    @Test
    void queueOfLibrary() throws Exception {
      Queue<Integer> queue = new MpscLinkedAtomicQueue<>();
      new Memory.Foreign(queue).withdraw(10);
      assertEquals(1, queue.size());
    }
  }

  static class Caches extends WithTables {
    @Test
    void map() throws Exception {
      new Memory.Mapped().like();
      assertValue(1, "select likes from club");
    }

    @Test
    void objectInMap() throws Exception {
      Memory.Loaded clubs = new Memory.Loaded();
      clubs.like();
      clubs.like();
      assertValue(2, "select likes from club");
    }

    @Test
    void field() throws Exception {
      Memory.InField clubs = new Memory.InField();
      clubs.like();
      clubs.like();
      assertValue(2, "select likes from club");
    }

    @Test
    void setAsLock() throws Exception {
      new Memory.Guarded().like();
      assertValue(1, "select likes from club");
    }

    @Test
    void racyList() throws Exception {
      Memory.Logged.withdraw(10);
    }
  }
}
