package memory;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/** Main code that keeps values in memory, and commits them later. */
public class Memory {
  /** The last element of a queue, which ends its writer. */
  public static final int END = -1;

  public static Connection open() throws SQLException {
    return DriverManager.getConnection("jdbc:h2:mem:memory;DB_CLOSE_DELAY=-1");
  }

  public static int read(String query) throws SQLException {
    try (Connection connection = open();
        ResultSet row = connection.createStatement().executeQuery(query)) {
      row.next();
      return row.getInt(1);
    }
  }

  public static void write(String text) throws SQLException {
    try (Connection connection = open()) {
      connection.createStatement().execute(text);
    }
  }

  static void debit(int cents) throws SQLException {
    try (Connection connection = open();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.executeQuery("select cents from account").next();
      ResultSet row = statement.executeQuery("select cents from account for update");
      row.next();
      statement.executeUpdate("update account set cents = " + (row.getInt(1) - cents));
      connection.commit();
    }
  }

  static Thread startWriter(Callable<Integer> source) {
    Thread writer =
        new Thread(
            () -> {
              try {
                for (int cents = source.call(); cents != END; cents = source.call()) {
                  write("insert into payout values (" + cents + ")");
                }
              } catch (Exception e) {
                throw new IllegalStateException(e);
              }
            });
    writer.setDaemon(true);
    writer.start();
    return writer;
  }

  public static class Queued {
    private final BlockingQueue<Integer> queue = new LinkedBlockingQueue<>();
    private final Thread writer = startWriter(queue::take);

    public void withdraw(int cents) throws SQLException {
      debit(cents);
      queue.add(cents);
    }

    public void finish() throws InterruptedException {
      queue.add(END);
      writer.join();
    }
  }

  public static class Listed {
    private final List<Integer> list = Collections.synchronizedList(new ArrayList<>());
    private final Thread writer = startWriter(this::next);

    private int next() throws InterruptedException {
      synchronized (list) {
        while (list.isEmpty()) {
          list.wait();
        }
        return list.remove(0);
      }
    }

    private void add(int cents) {
      synchronized (list) {
        Collections.addAll(list, cents);
        list.notifyAll();
      }
    }

    public void withdraw(int cents) throws SQLException {
      debit(cents);
      add(cents);
    }

    public void finish() throws InterruptedException {
      add(END);
      writer.join();
    }
  }

  public static class Outbox {
    public static final Queue<Integer> PENDING = new ConcurrentLinkedQueue<>();
  }

  public static class Batched {
    public static void withdraw(int cents) throws SQLException {
      debit(cents);
      Consumer<Integer> outbox = Outbox.PENDING::offer;
      outbox.accept(cents);
    }

    public static void flush() throws SQLException {
      for (Integer cents; (cents = Outbox.PENDING.poll()) != null; ) {
        write("insert into payout values (" + cents + ")");
      }
    }
  }

  public static class Foreign {
    private final Collection<Integer> queue;

    public Foreign(Collection<Integer> queue) {
      this.queue = queue;
    }

    public void withdraw(int cents) throws SQLException {
      debit(cents);
      queue.add(cents);
    }
  }

  public static class Mapped {
    private final Map<Integer, Integer> cache = new ConcurrentHashMap<>();

    public void like() throws SQLException {
      int likes = (cache.containsKey(1) ? cache.get(1) : read("select likes from club")) + 1;
      write("update club set likes = " + likes);
      cache.put(1, likes);
    }
  }

  public static class Club {
    int likes;
  }

  /** Its flag describes its map, and it changes the cached object itself. */
  public static class Loaded {
    private final Map<Integer, Club> cache = new HashMap<>();
    private boolean isLoaded;

    public synchronized void like() throws SQLException {
      if (!isLoaded) {
        isLoaded = true;
        cache.put(1, new Club());
        cache.get(1).likes = read("select likes from club");
      }
      write("update club set likes = " + ++cache.get(1).likes);
    }
  }

  public static class InField {
    private Integer likes;

    public synchronized void like() throws SQLException {
      likes = (likes == null ? read("select likes from club") : likes) + 1;
      write("update club set likes = " + likes);
    }
  }

  /** Its set is a lock. */
  public static class Guarded {
    private final Set<Integer> busy = ConcurrentHashMap.newKeySet();

    public boolean like() throws SQLException {
      if (!busy.add(1)) {
        return false;
      }
      try {
        write("update club set likes = " + (read("select likes from club") + 1));
        return true;
      } finally {
        busy.remove(1);
      }
    }
  }

  public static class Logged {
    private static final List<Integer> LOG = new ArrayList<>();

    public static void withdraw(int cents) throws SQLException {
      LOG.add(cents);
      debit(cents);
    }
  }
}
