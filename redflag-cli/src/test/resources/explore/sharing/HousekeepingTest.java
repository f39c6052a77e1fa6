import java.util.concurrent.*;
import org.junit.jupiter.api.*;

/** The runner has a periodic task that sees what the tests do, like the one that flushes output. */
@TestMethodOrder(MethodOrderer.MethodName.class)
public class HousekeepingTest {
  static final ScheduledExecutorService FLUSHER = Executors.newScheduledThreadPool(1);
  static final ExecutorService POOL = Executors.newFixedThreadPool(1);
  static final BlockingQueue<String> OUTPUT = new SynchronousQueue<>();

  public static void main(String[] args) throws Exception {
    FLUSHER.scheduleWithFixedDelay(OUTPUT::poll, 0, 1, TimeUnit.MILLISECONDS);
    OUTPUT.put("started");
    POOL.submit(() -> {}).get();
    RunTests.main(new String[] {"HousekeepingTest"});
  }

  @Test
  void printsTwice() throws Exception {
    OUTPUT.put("first");
    OUTPUT.put("second");
  }

  @Test
  void usesAnOlderPool() throws Exception {
    POOL.submit(() -> {}).get();
  }
}
