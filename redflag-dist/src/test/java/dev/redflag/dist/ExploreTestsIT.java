package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exploration of the tests of a Maven build. */
@Tag("full")
class ExploreTestsIT {
  private static final String TEST = "src/test/java/com/acme/CounterTest.java";

  static String manualsTest() throws IOException {
    return """
        package com.acme;
        import static org.junit.jupiter.api.Assertions.*;
        import dev.redflag.junit.Explore;
        import java.util.concurrent.*;
        import java.util.concurrent.atomic.*;
        import org.junit.jupiter.api.*;
        """
        + Manual.block("docs/exploration.md", "java", "@Explore");
  }

  /** Returns the property that replays the failure in a log. */
  static String replayIn(String log) {
    return Pattern.compile("-Dredflag\\.replay=\"?([^\"]*?\\.schedule)")
        .matcher(log)
        .results()
        .map(found -> "redflag.replay=" + found.group(1))
        .findFirst()
        .orElseThrow(() -> new AssertionError(log));
  }

  @Test
  void theManualsFlakyTestFailsIsReplayedAndPassesOnceItIsFixed() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.replace(
        "pom.xml",
        "<dependencies>",
        "<dependencies>" + Manual.block("docs/running.md", "xml", "redflag-junit"));
    sample.write(TEST, manualsTest());
    String log =
        Maven.run(sample, "verify", "-Dredflag.schedules=1000", "-Dredflag.seed=1").failed();
    assertThat(log)
        .contains("Tests run: 1, Failures: 1", "calls AtomicInteger.decrementAndGet")
        .containsOnlyOnce("WARNING: FAILED SCHEDULE")
        .contains("in 1 JVM, and 1 failed schedule")
        .doesNotContain("without a finding", "at dev.redflag.");
    assertThat(Maven.run(sample, "verify", "-D" + replayIn(log)).failed())
        .contains("WARNING: FAILED SCHEDULE", "explored 1 schedule ")
        .doesNotContain("differs");

    sample.replace(TEST, "void sell()", "synchronized void sell()");
    assertThat(Maven.run(sample, "verify").passed())
        .contains("explored 1 of 1 tests", "no failure");
  }

  @Test
  void testNgSelectsTheConfigurationMethodsOfEverySchedule() throws Exception {
    Sample sample = Maven.withPlugin("testng");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.testng.annotations.*;
        public class CounterTest {
          int setUps;
          int runs;
          @AfterMethod(enabled = false) public void wipe() { throw new AssertionError("disabled"); }
          @BeforeMethod(onlyForGroups = "slow") public void slow() { throw new AssertionError("other group"); }
          @BeforeMethod public void setUp(java.lang.reflect.Method test) { setUps++; }
          @Test(timeOut = 60_000) public void usesAThread() throws Exception {
            Thread t = new Thread(() -> {});
            t.start(); t.join();
            assert setUps == ++runs;
          }
        }
        """);
    assertThat(Maven.run(sample, "verify", "-Dredflag.explore", "-Dredflag.schedules=10").passed())
        .contains("explored 1 of 1 tests", "explored 10 schedules");
  }

  @Test
  void aRunnerThatCannotBeRepeatedIsNamed() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.junit.runner.*;
        import org.junit.runner.notification.RunNotifier;
        @RunWith(CounterTest.OwnRunner.class)
        public class CounterTest {
          public static class OwnRunner extends Runner {
            final Description test = Description.createTestDescription(CounterTest.class, "runs");
            public OwnRunner(Class<?> type) {}
            public Description getDescription() {
              Description suite = Description.createSuiteDescription(CounterTest.class);
              suite.addChild(test);
              return suite;
            }
            public void run(RunNotifier notifier) {
              notifier.fireTestStarted(test);
              new Thread(() -> {}).start();
              notifier.fireTestFinished(test);
            }
          }
        }
        """);
    assertThat(Maven.run(sample, "verify", "-Dredflag.explore").failed())
        .contains("explored 0 of 1 tests", "CounterTest$OwnRunner");
  }

  @Test
  void aRunnerThatResetsItselfInAListenerIsRepeated() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.junit.runner.*;
        import org.junit.runner.notification.*;
        @RunWith(CounterTest.InjectingRunner.class)
        public class CounterTest {
          public static class InjectingRunner extends org.junit.runners.BlockJUnit4ClassRunner {
            boolean injected;
            public InjectingRunner(Class<?> type) throws Exception { super(type); }
            protected Object createTest() {
              CounterTest test = new CounterTest();
              test.task = injected ? null : () -> {};
              injected = true;
              return test;
            }
            public void run(RunNotifier notifier) {
              notifier.addListener(new RunListener() {
                public void testFinished(Description test) { injected = false; }
              });
              super.run(notifier);
            }
          }
          Runnable task;
          @org.junit.Test public void usesAThread() throws Exception {
            Thread t = new Thread(java.util.Objects.requireNonNull(task));
            t.start(); t.join();
          }
        }
        """);
    assertThat(Maven.run(sample, "verify", "-Dredflag.explore", "-Dredflag.schedules=10").passed())
        .contains("explored 1 of 1 tests", "explored 10 schedules", "Tests run: 1,");
  }

  @ParameterizedTest
  @CsvSource({
    "junit5,org.junit.jupiter.api.Test,org.junit.jupiter.api.BeforeEach",
    "junit4,org.junit.Test,org.junit.Before",
    "testng,org.testng.annotations.Test,org.testng.annotations.BeforeMethod"
  })
  void aWholeSuiteIsExplored(String name, String test, String setUp) throws Exception {
    Sample sample = Maven.withPlugin(name);
    sample.write(
        TEST,
        """
        package com.acme;
        import java.util.concurrent.*;
        import java.util.concurrent.atomic.*;
        public class CounterTest {
          static final ExecutorService OLDER = Executors.newSingleThreadExecutor();
          static final AtomicInteger ONCE = new AtomicInteger();
          static final AtomicInteger RUNS = new AtomicInteger();
          AtomicInteger n;
          @SETUP public void setUp() { n = new AtomicInteger(); }
          @TEST public void alone() { assert n.get() == 0; }
          @TEST public void correct() throws Exception {
            Future<?> other = OLDER.submit(() -> n.incrementAndGet());
            Executors.newCachedThreadPool().submit(() -> n.incrementAndGet()).get();
            other.get(1, TimeUnit.MINUTES);
            assert n.get() == 2;
          }
          @TEST public void once() throws Exception {
            Thread t = new Thread(ONCE::incrementAndGet);
            t.start(); t.join();
            assert ONCE.get() == 1;
          }
          @TEST public void flaky() throws Exception {
            boolean first = RUNS.getAndIncrement() == 0;
            Thread t = new Thread(() -> n.set(n.get() + 1));
            t.start();
            if (first) t.join(); // The run without the scheduler must not depend on luck.
            n.set(n.get() + 1);
            t.join();
            assert n.get() == 2;
          }
        }
        """
            .replace("TEST", test)
            .replace("SETUP", setUp));
    String log = Maven.run(sample, "verify", "-Dredflag.explore", "-Dredflag.seed=1").failed();
    assertThat(log)
        .contains("Tests run: 4, Failures: 0, Errors: 0", "in com.acme.CounterTest#flaky")
        .contains(
            "explored 2 of 4 tests",
            "CounterTest#once was not explored",
            "; 1 failure.",
            "Redflag: 0 findings")
        .doesNotContain("#correct", "#alone");
  }
}
