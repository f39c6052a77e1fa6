import static org.junit.jupiter.api.Assertions.*;

import dev.redflag.junit.*;
import java.io.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.stream.*;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.*;
import org.junit.jupiter.params.*;
import org.junit.jupiter.params.provider.*;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.*;

/** Test classes whose results depend on what a worker JVM shares with the test JVM. */
public class Contexts {
  static void twice(Runnable work) throws Exception {
    Thread other = new Thread(work, "other");
    other.start();
    work.run();
    other.join();
  }

  static void count(boolean racy) throws Exception {
    AtomicInteger n = new AtomicInteger();
    twice(racy ? () -> n.set(n.get() + 1) : n::incrementAndGet);
    assertEquals(2, n.get());
  }

  static boolean isInWorker() {
    return System.getProperty("java.io.tmpdir").contains("redflag-worker");
  }

  static void log(String event) {
    try (Writer out = new FileWriter("events.log", true)) {
      out.write((isInWorker() ? "worker " : "") + event + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static class Reporter implements TestExecutionListener, TestWatcher, AfterAllCallback {
    @Override
    public void executionFinished(TestIdentifier id, TestExecutionResult result) {
      log("listener");
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
      log("watcher");
    }

    @Override
    public void testDisabled(ExtensionContext context, Optional<String> reason) {
      log("watcher");
    }

    @Override
    public void afterAll(ExtensionContext context) {
      log("extension");
    }
  }

  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Ordered {
    static volatile boolean safe;
    static String venue;

    @RegisterExtension
    static BeforeAllCallback configured =
        context -> venue = context.getConfigurationParameter("venue").orElse("");

    @Test
    void a_prepares() {
      safe = true;
    }

    @Explore(schedules = 40)
    void b_needsItAndTheParameter() throws Exception {
      assertEquals("hall", venue);
      count(!safe);
    }
  }

  /** A worker meets the methods in the opposite order. */
  @Explore(schedules = 3)
  @ExtendWith(Reporter.class)
  @TestMethodOrder(Fixture.Opposite.class)
  static class Fixture {
    static class Opposite implements MethodOrderer {
      @Override
      public void orderMethods(MethodOrdererContext context) {
        context.getMethodDescriptors().sort(Comparator.comparing(m -> m.getMethod().getName()));
        if (isInWorker()) Collections.reverse(context.getMethodDescriptors());
      }

      @Override
      public Optional<org.junit.jupiter.api.parallel.ExecutionMode> getDefaultExecutionMode() {
        return Optional.empty();
      }
    }

    @AfterAll
    static void tearDown() {
      log("tear-down");
    }

    @Test
    void a() throws Exception {
      count(false);
    }

    @Test
    void b() throws Exception {
      count(false);
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class Inner {
      @AfterAll
      void tearDown() {
        log("inner tear-down");
      }

      @Test
      void c() throws Exception {
        count(false);
      }
    }
  }

  static class FailingSetUp {
    @BeforeAll
    static void setUp() {
      assertFalse(isInWorker());
    }

    @AfterAll
    static void tearDown() {
      log("tear-down");
    }

    @Explore(schedules = 3)
    void runs() {}
  }

  static class Provider {
    static final CountDownLatch READY = new CountDownLatch(1);

    @Test
    void provides() {
      READY.countDown();
    }
  }

  @Explore(schedules = 5)
  static class NeedsProvider {
    static int runs;

    @Test
    void asserts() {
      assertEquals(0, Provider.READY.getCount());
    }

    @Test
    void waits() throws Exception {
      Provider.READY.await();
    }

    @Test
    void failsOnlyOnce() {
      assertTrue(runs++ > 0 || Provider.READY.getCount() == 0);
    }
  }

  @Explore(schedules = 5)
  static class NeverPasses {
    @Test
    void asserts() {
      fail("always");
    }

    @Test
    void deadlocks() throws Exception {
      Object a = new Object();
      Object b = new Object();
      Phaser both = new Phaser(2);
      new Thread(() -> lock(a, b, both)).start();
      lock(b, a, both);
    }

    static void lock(Object first, Object second, Phaser both) {
      synchronized (first) {
        both.arriveAndAwaitAdvance();
        synchronized (second) {
        }
      }
    }
  }

  @Explore(schedules = 50)
  static class Variants {
    static Stream<String> kinds() {
      return isInWorker() ? Stream.of("racy", "safe") : Stream.of("safe", "racy");
    }

    static Stream<String> tokens() {
      return Stream.of("process " + ProcessHandle.current().pid());
    }

    @ParameterizedTest(name = "case {index}")
    @MethodSource("kinds")
    void reordered(String kind) throws Exception {
      count(kind.equals("racy"));
    }

    @ParameterizedTest(name = "token")
    @MethodSource("tokens")
    void differsInEachJvm(String token) throws Exception {
      count(false);
    }
  }

  @Explore(schedules = 50)
  static class Seats {
    @TestFactory
    Stream<DynamicTest> sells() {
      return Stream.of(System.getProperty("areas", "stalls,circle").split(","))
          .map(
              area ->
                  DynamicTest.dynamicTest(
                      area,
                      () -> {
                        System.out.println("RAN " + area);
                        count(true);
                      }));
    }
  }

  static class Secret {
    @Explore(schedules = 2)
    void isOnlyInMemory() throws Exception {
      assertEquals("open-sesame", System.getProperty("db.password"));
      assertTrue(System.getProperty("author").startsWith("Jos"));
      if (isInWorker()) {
        assertFalse(
            ProcessHandle.current().info().commandLine().orElse("").contains("open-sesame"));
        for (File file :
            new File(System.getProperty("java.io.tmpdir"))
                .getParentFile()
                .listFiles(File::isFile)) {
          assertFalse(
              new String(Files.readAllBytes(file.toPath())).contains("open-sesame"),
              file.getName());
          assertNotEquals("arguments", file.getName());
        }
      }
    }
  }

  @NotExplored
  static class Excluded {
    @Test
    void byItsClass() throws Exception {
      count(false);
    }

    @Explore(schedules = 2)
    void byPattern() throws Exception {
      count(false);
    }

    @Explore(schedules = 2)
    void marked() throws Exception {
      count(false);
    }
  }

  /** Ends the launcher as a build's time limit would, once it has reported the failure. */
  @TestMethodOrder(MethodOrderer.MethodName.class)
  static class Killed {
    @Explore(schedules = 50)
    void a_fails() throws Exception {
      count(true);
    }

    @Test
    void b_killsTheRun() throws Exception {
      Path report = Path.of("run.json");
      while (!(Files.exists(report) && Files.readString(report).contains("a_fails"))) {
        Thread.yield();
      }
      ProcessHandle.current().parent().get().destroyForcibly();
      Runtime.getRuntime().halt(1);
    }
  }
}
