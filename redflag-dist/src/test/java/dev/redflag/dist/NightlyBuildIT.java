package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exploration in Maven builds that nobody watches, and in the frameworks besides Jupiter. */
@Tag("full")
class NightlyBuildIT {
  private static final String TEST = "src/test/java/com/acme/CounterTest.java";

  /** The methods of a test class. The update is lost only under the scheduler. */
  private static final String HELPERS =
      """
        static boolean inWorker() { return System.getProperty("java.io.tmpdir").contains("redflag-worker"); }
        static void log(String event) {
          try (java.io.Writer out = new java.io.FileWriter("events.log", true)) {
            out.write((inWorker() ? "worker " : "") + event + "\\n");
          } catch (java.io.IOException e) { throw new AssertionError(e); }
        }
        static void count(String kind) throws Exception {
          java.util.concurrent.atomic.AtomicInteger n = new java.util.concurrent.atomic.AtomicInteger();
          Thread t = new Thread(() -> n.set(n.get() + 1));
          t.start();
          if (!kind.equals("racy") || !(inWorker() || new java.io.File("replaying").exists())) t.join();
          n.set(n.get() + 1);
          t.join();
          assert n.get() == 2;
        }
      """;

  @Test
  void junit4BlamesTheRightParameterAndItsScheduleSurvivesAClean() throws Exception {
    Sample sample = Maven.withPlugin("junit4");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.junit.*;
        import org.junit.runners.Parameterized;
        @org.junit.runner.RunWith(Parameterized.class)
        public class CounterTest {
          @Parameterized.Parameters public static Object[] kinds() {
            return inWorker() ? new Object[] {"racy", "safe"} : new Object[] {"safe", "racy"};
          }
          @Parameterized.Parameter public String kind;
          @ClassRule public static org.junit.rules.ExternalResource fixture = new org.junit.rules.ExternalResource() {
            @Override protected void after() { log("rule"); }
          };
          @AfterClass public static void tearDown() { log("tear-down"); }
          @Test public void counts() throws Exception { System.out.println("RAN " + kind); count(kind); }
        HELPERS}
        """
            .replace("HELPERS", HELPERS));
    String log =
        Maven.run(sample, "verify", "-Dredflag.explore", "-Dredflag.total=1h", "-Dredflag.seed=1")
            .failed();
    assertThat(log)
        .contains("Test: com.acme.CounterTest#counts[1]", "explored 2 of 2 tests", "; 1 failure.");
    assertThat(sample.read("events.log").lines()).containsExactly("tear-down", "rule");

    Distribution.delete(sample.file("target"));
    sample.write("replaying", "");
    assertThat(Maven.run(sample, "verify", "-D" + ExploreTestsIT.replayIn(log)).failed())
        .contains("WARNING: FAILED SCHEDULE", "RAN racy")
        .doesNotContain("RAN safe");
  }

  @Test
  void testNgRunsWhatATestDependsOnButNoTearDownOrListener() throws Exception {
    Sample sample = Maven.withPlugin("testng");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.testng.annotations.*;
        @Listeners(CounterTest.Report.class)
        public class CounterTest {
          public static class Report implements org.testng.ITestListener {
            @Override public void onTestStart(org.testng.ITestResult result) { log("listener"); }
          }
          String prepared = "racy";
          @AfterGroups("early") public void afterGroup() { log("group"); }
          @AfterClass(alwaysRun = true) public void tearDown() { log("tear-down"); }
          @AfterSuite public void afterSuite() { log("suite"); }
          @DataProvider Object[][] kinds() {
            return inWorker() ? new Object[][] {{"racy"}, {"safe"}} : new Object[][] {{"safe"}, {"racy"}};
          }
          @Test(groups = "early") public void first() { prepared = "safe"; }
          @Test(dependsOnMethods = "first") public void second() throws Exception { count(prepared); }
          @Test(dependsOnMethods = "second", dataProvider = "kinds") public void third(String kind) throws Exception { count(kind); }
        HELPERS}
        """
            .replace("HELPERS", HELPERS));
    assertThat(
            Maven.run(
                    sample,
                    "verify",
                    "-Dredflag.explore",
                    "-Dredflag.schedules=50",
                    "-Dredflag.seed=1")
                .failed())
        .contains("CounterTest#third (racy)", "explored 3 of 4 tests", "; 1 failure.");
    assertThat(sample.read("events.log"))
        .contains("group", "tear-down", "suite", "listener")
        .doesNotContain("worker");
  }

  @Test
  void aModuleIsExploredEachTestCountsOnceAndNoOlderReportStays() throws Exception {
    Sample sample = Maven.withPlugin("junit5");
    sample.replace(
        "pom.xml",
        "<dependencies>",
        "<dependencies><dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><version>5.14.4</version><scope>test</scope></dependency>");
    sample.write(Maven.REPORT, "an older report");
    sample.write("src/main/java/module-info.java", "module com.acme {}");
    sample.write(
        "src/test/java/com/acme/JupiterTest.java",
        "package com.acme; class JupiterTest { @org.junit.jupiter.api.Test void starts() { new Thread(() -> {}).start(); } }");
    sample.write(
        TEST,
        """
        package com.acme;
        import org.junit.runners.Parameterized;
        @org.junit.runner.RunWith(Parameterized.class)
        public class CounterTest {
          @Parameterized.Parameters(name = "{0}") public static Object[] names() { return new Object[] {"<b>"}; }
          @Parameterized.Parameter public String name;
          @org.junit.BeforeClass public static void findsNoReport() {
            assert new java.io.File("target/redflag/redflag.json").length() != "an older report".length();
          }
          int n;
          @org.junit.Test public void races() throws Exception { Thread t = new Thread(() -> n++); t.start(); n++; t.join(); }
        }
        """);
    assertThat(Maven.run(sample, "verify", "-Dredflag.explore", "-Dredflag.schedules=3").failed())
        .contains("explored 2 of 2 tests");
    assertThat(sample.namedTests(Maven.REPORT)).containsExactly("com.acme.CounterTest#races");
  }
}
