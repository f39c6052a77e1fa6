package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a team sees when it adds the plugin to a build that has races. */
@Tag("full")
class AdoptionIT {
  private static final String TEST = "src/test/java/com/acme/CounterTest.java";

  @Test
  void aRaceIsPrintedInFullOnceAndTheSummarySaysWhatToDo() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.write(
        TEST,
        """
        package com.acme;
        class CounterTest {
          int n;
          @org.junit.jupiter.api.RepeatedTest(20) void races() throws Exception {
            Thread t = new Thread(() -> n = 1);
            t.start(); n = 2; t.join();
          }
        }
        """);
    String passing = Maven.run(sample, "verify", "-Dredflag.failOn=main").passed();
    assertThat(passing).contains("1 in test code does not fail the run");
    assertThat(sample.read(Maven.REPORT)).contains("\"scope\": \"test\"");

    String log = Maven.run(sample, "verify").failed();
    assertThat(log)
        .containsOnlyOnce("WARNING: DATA RACE")
        .contains("Failures: 20", "Redflag found 1 data race:", "mvn verify redflag:baseline");
    assertThat(log.lines().count() - passing.lines().count()).isLessThan(150);
  }

  @ParameterizedTest
  @CsvSource({
    "junit5,org.junit.jupiter.api.Test",
    "junit4,org.junit.Test",
    "testng,org.testng.annotations.Test"
  })
  void testsAreSkippedAndAFailureWithoutAFindingGetsAHint(String name, String annotation)
      throws Exception {
    Sample sample = Maven.withPlugin(name);
    sample.replace(
        "pom.xml",
        "<dependencies>",
        "<dependencies>" + Manual.block("docs/running.md", "xml", "redflag-junit"));
    sample.write(
        TEST,
        """
        package com.acme;
        public class CounterTest {
          @TEST @dev.redflag.junit.DisabledUnderRedflag public void annotated() { throw new Error(); }
          @TEST public void named() { throw new Error(); }
          @TEST public void slow() { throw new AssertionError("too slow"); }
        }
        """
            .replace("TEST", annotation));
    assertThat(Maven.run(sample, "verify", "-Dredflag.disabledTests=CounterTest#nam*").failed())
        .contains("Failures: 1, Errors: 0, Skipped: 2", "; 2 tests skipped")
        .containsOnlyOnce("CounterTest#slow failed without a finding");
  }

  @Test
  void aTestNgTestThatThrowsItsExpectedExceptionHasPassed() throws Exception {
    Sample sample = Maven.withPlugin("testng");
    sample.write(
        TEST,
        """
        package com.acme;
        public class CounterTest {
          @org.testng.annotations.Test(expectedExceptions = RuntimeException.class)
          public void rejects() throws Exception {
            Thread other = new Thread(() -> {});
            other.start();
            other.join();
            throw new IllegalStateException();
          }
        }
        """);
    assertThat(Maven.run(sample, "verify", "-Dredflag.explore", "-Dredflag.schedules=5").passed())
        .contains("explored 1 of 1 test")
        .doesNotContain("failed without a finding");
  }

  @Test
  void junit4SkipsTestsOfAnyRunner() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.junit.runners.model.*;
        @org.junit.runner.RunWith(CounterTest.Own.class)
        public class CounterTest {
          public static class Own extends org.junit.runners.BlockJUnit4ClassRunner {
            public Own(Class<?> c) throws InitializationError { super(c); }
            @Override protected boolean isIgnored(FrameworkMethod m) { return false; }
          }
          @org.junit.Test public void testSlow() { throw new Error(); }
          @org.junit.Test public void testQuick() {}
        }
        """);
    sample.write(
        "src/test/java/com/acme/OldTest.java",
        """
        package com.acme;
        public class OldTest extends junit.framework.TestCase {
          public void testSlow() { fail(); }
          public void testQuick() {}
        }
        """);
    assertThat(Maven.run(sample, "verify", "-Dredflag.disabledTests=*#testSlow").passed())
        .contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 2", "; 2 tests skipped");
  }

  @Test
  void aTestThatDoesNotWaitForItsThreadIsToldSo() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.junit.jupiter.api.*;
        @TestMethodOrder(MethodOrderer.MethodName.class)
        class CounterTest {
          static Object fixture;
          int n;
          static void unordered(Runnable work) {
            var done = new java.util.concurrent.atomic.AtomicBoolean();
            new Thread(() -> { work.run(); done.setOpaque(true); }).start();
            while (!done.getOpaque()) Thread.onSpinWait();
          }
          @Test void first() { unordered(() -> String.valueOf(fixture)); }
          @Test void second() { fixture = new Object(); }
          @Test void sleeps() throws Exception {
            unordered(() -> n = 1);
            Thread.sleep(0);
            System.out.println(n);
          }
        }
        """);
    assertThat(Maven.run(sample, "verify").failed())
        .contains(
            "Fix: make com.acme.CounterTest#first wait for the thread that it starts",
            "Fix: the test uses sleep to wait before com.acme.CounterTest.sleeps(")
        .doesNotContain("unsafe-publication");
  }

  @Test
  void theBaselineKeepsTheRacesOfExplorationButNotItsFailures() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.write(
        TEST,
        """
        package com.acme;
        class CounterTest {
          static int executions;
          int n;
          @org.junit.jupiter.api.Test void racesOnlyWhenExplored() throws Exception {
            Thread t = new Thread(() -> n = 1);
            t.start();
            if (++executions > 1) n = 2;
            t.join();
            if (executions > 3) throw new AssertionError();
          }
        }
        """);
    assertThat(Maven.run(sample, "verify", "redflag:baseline", "-Dredflag.stableRuns=1").passed())
        .contains("baseline run 2 explores schedules", "stable after 3 runs");
    assertThat(sample.read("redflag-baseline.txt"))
        .contains("Field com.acme.CounterTest.n\n")
        .doesNotContain("Finding ");
  }

  @Test
  void aBaselineStatesItsTotalCountsEachTestOnceAndKeepsItsReplay() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.write(
        TEST,
        """
        package com.acme;
        class CounterTest {
          volatile int n;
          @org.junit.jupiter.api.Test void adds() throws Exception {
            Thread t = new Thread(() -> n++);
            t.start();
            n++;
            t.join();
            boolean scheduled = System.getProperty("redflag.replay") != null
                || System.getProperty("java.io.tmpdir").contains("redflag-worker");
            if (scheduled && n != 2) throw new AssertionError("lost update");
          }
        }
        """);
    String log =
        Maven.run(
                sample,
                "verify",
                "redflag:baseline",
                "-Dredflag.stableRuns=1",
                "-Dredflag.seed=1",
                "-Dredflag.schedules=100")
            .passed();
    assertThat(log)
        .contains(
            "for at most 60 s",
            "exploration finished 1 of 1 test",
            "1 of 1 test used a second thread");
    String replay =
        log.replaceFirst("(?s).*(-Dredflag.replay=.*?\\.schedule).*", "$1").replace("\"", "");
    assertThat(Maven.run(sample, "verify", replay).failed()).contains("lost update");
  }

  @Test
  void apacheRatAcceptsTheBaseline() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    Maven.run(sample, "verify", "redflag:baseline", "-Dredflag.stableRuns=0").passed();
    sample.replace(
        "pom.xml",
        "</plugins>",
        "<plugin><groupId>org.apache.rat</groupId><artifactId>apache-rat-plugin</artifactId><version>0.16.1</version><configuration><excludes><exclude>pom.xml</exclude><exclude>*.gradle</exclude><exclude>src/**</exclude></excludes></configuration></plugin></plugins>");
    assertThat(Maven.run(sample, "apache-rat:check").passed()).contains("generated: 1");
  }
}
