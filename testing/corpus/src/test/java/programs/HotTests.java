package programs;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.redflag.invisible.Turn;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Executes a site many times, and then races there once, in the same test or in the next one. */
public final class HotTests {
  private static int executions;
  private static boolean isOneTest;

  private HotTests() {}

  /** Takes the number of executions before the race, and the number of tests. */
  public static void main(String[] args) {
    executions = Integer.parseInt(args[0]);
    isOneTest = args[1].equals("1");
    Thread idle = new Thread(new Semaphore(0)::acquireUninterruptibly);
    idle.setDaemon(true);
    idle.start(); // The main thread is not alone.
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request().selectors(selectClass(Cases.class)).build());
  }

  static class Cases {
    @TestFactory
    List<DynamicTest> tests() {
      return isOneTest
          ? List.of(dynamicTest("both", HotTests::repeatAndRace))
          : List.of(dynamicTest("repeats", HotTests::repeat), dynamicTest("races", HotTests::race));
    }
  }

  private static void fill(int[] values) {
    values[1] = 1;
  }

  private static void repeatAndRace() throws InterruptedException {
    repeat();
    race();
  }

  private static void repeat() {
    for (int i = 0; i < executions; i++) {
      fill(new int[4]);
    }
  }

  private static void race() throws InterruptedException {
    int[] shared = new int[4];
    Turn.reset();
    Thread other =
        new Thread(
            () -> {
              Turn.await(1);
              fill(shared);
            });
    other.start();
    fill(shared);
    Turn.next();
    other.join();
  }
}
