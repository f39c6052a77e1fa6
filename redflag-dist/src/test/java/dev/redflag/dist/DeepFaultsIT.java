package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUNIT4;
import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static dev.redflag.dist.SmallProject.Framework.TESTNG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** That one bad test or one unusual library costs a deep search little. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class DeepFaultsIT {
  private final String tool;

  DeepFaultsIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  private static final String TARIFFS =
      """
      public class Tariffs {
        final java.util.concurrent.atomic.AtomicInteger users = new java.util.concurrent.atomic.AtomicInteger();
        public boolean isOnlyMine() { Tickets.next(); return users.incrementAndGet() == 1; }
      }
      """;

  @Test
  void aBlockedTestIsStoppedAndTheOthersGoOn() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(
        """
        import java.net.*;
        @TestMethodOrder(MethodOrderer.MethodName.class) class ShopTest {
          @Test void blocks() throws IOException {
            if (!Calls.log("blocks")) try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) { server.accept(); }
          }
          @Test void counts() { Tickets.next(); }
        }
        """);

    assertThat(project.run("deep").failed())
        .contains(
            "Redflag stopped it at com.acme.ShopTest.blocks(ShopTest.java:5): ShopTest#blocks.",
            "Twins finished 1 of 2 tests.",
            "1. Proved race: com.acme.Tickets.last");
  }

  @Test
  void aTestThatFillsTheHeapIsNotRepeated() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.configureTests("<argLine>-Xmx128m</argLine>", "maxHeapSize = '128m'");
    project.test(
        """
        class ShopTest {
          @Test void asksForTooMuch() throws IOException {
            Calls.log("asks");
            try { Assertions.assertNull(new long[1 << 27]); } catch (OutOfMemoryError expected) { }
          }
          @Test void collects() { System.gc(); Sums.twice(1); }
        }
        """);

    assertThat(project.run("deep").passed())
        .contains(
            "Not repeated, because they fill the heap: ShopTest#asksForTooMuch.",
            "Twins finished 1 of 1 test.");
    assertThat(project.calls()).hasSize(1);
  }

  @Test
  void aStepWhoseOnlyWorkerDiesIsBroken() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.configureTests("<argLine>-Xmx128m</argLine>", "maxHeapSize = '128m'");
    project.test(
        """
        class ShopTest {
          static long[] ballast;
          @Test void addsInATask() throws Exception {
            if (System.getProperty("java.io.tmpdir").contains("redflag-worker")) ballast = new long[1 << 27];
            Thread other = new Thread(() -> Sums.twice(1));
            other.start();
            Sums.twice(2);
            other.join();
          }
        }
        """);

    assertThat(project.run("deep", "twins=false").failed())
        .contains("The step exploration broke", "OutOfMemoryError", "a larger -Xmx")
        .doesNotContain("larger total");
  }

  @Test
  void aLongSearchGoesBeyondTheUsualNumberOfSchedules() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.main(
        """
        public class Gauge {
          final java.util.concurrent.atomic.AtomicInteger level = new java.util.concurrent.atomic.AtomicInteger();
          public void fill() { for (int i = 0; i < 12; i++) level.incrementAndGet(); }
          public int read() { return level.get(); }
        }
        """);
    project.test(
        """
        class GaugeTest {
          @Test void readsWhileFilling() throws Exception {
            Gauge gauge = new Gauge();
            Thread pump = new Thread(gauge::fill);
            pump.start();
            int first = gauge.read(), second = gauge.read();
            pump.join();
            Assertions.assertFalse(!Calls.log("reads") && first == 5 && second == 9);
          }
        }
        """);

    assertThat(project.run("deep", "twins=false", "seed=3", "for=5m").failed())
        .contains("GaugeTest#readsWhileFilling");
    assertThat(project.calls()).hasSizeGreaterThan(200);
  }

  @Test
  void aBlockedSetUpCostsOnlyItsClass() throws IOException {
    SmallProject project = new SmallProject(tool, JUNIT4);
    project.configureTests("", "");
    project.test("public class AddsTest { @Test public void adds() { Sums.twice(1); } }");
    project.test("public class TwiceTest { @Test public void adds() { Sums.twice(1); } }");
    project.test(
        """
        public class ShopTest {
          @BeforeClass public static void start() throws IOException { if (!Calls.log("starts")) new Semaphore(0).acquireUninterruptibly(); }
          @Test public void adds() { Sums.twice(1); }
        }
        """);

    assertThat(project.run("deep").passed())
        .contains(
            "Twins finished 2 of 3 tests.",
            "com.acme.ShopTest.start(ShopTest.java:3): ShopTest#adds.");
  }

  @Test
  void theDefaultMockMakerOfMockito3HasNoStaticMocks() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.depend("org.mockito:mockito-core:3.6.0");
    project.test(
        """
        @TestMethodOrder(MethodOrderer.MethodName.class) class TicketsTest {
          @Test void aMock() { org.mockito.Mockito.mock(Runnable.class).run(); }
          @Test void counts() { Tickets.next(); }
        }
        """);

    assertThat(project.run("deep").failed())
        .contains("Twins finished 2 of 2 tests.", "1. Proved race: com.acme.Tickets.last");
  }

  private void assertOwnArguments(SmallProject.Framework framework, String test)
      throws IOException {
    SmallProject project = new SmallProject(tool, framework);
    project.main(TARIFFS);
    project.configureTests("", "");
    project.test(test);

    assertThat(project.run("deep").failed())
        .contains("Twins finished 1 of 1 test.", "1. Proved race: com.acme.Tickets.last");
    assertThat(project.calls()).hasSize(6).containsOnly("true");
  }

  @Test
  void eachTwinOfJupiterHasItsOwnArguments() throws IOException {
    assertOwnArguments(
        JUPITER,
        """
        import org.junit.jupiter.params.*; import org.junit.jupiter.params.provider.*;
        class TariffsTest {
          static List<Tariffs> all() { return List.of(new Tariffs(), new Tariffs()); }
          @ParameterizedTest @MethodSource("all") void looksUp(Tariffs tariffs) throws IOException { Calls.log("" + tariffs.isOnlyMine()); }
        }
        """);
  }

  @Test
  void eachTwinOfJunit4HasItsOwnArguments() throws IOException {
    assertOwnArguments(
        JUNIT4,
        """
        import org.junit.runners.Parameterized;
        @org.junit.runner.RunWith(Parameterized.class) public class TariffsTest {
          @Parameterized.Parameters public static List<Tariffs> all() { return List.of(new Tariffs(), new Tariffs()); }
          @Parameterized.Parameter public Tariffs tariffs;
          @Test public void looksUp() throws IOException { Calls.log("" + tariffs.isOnlyMine()); }
        }
        """);
  }

  @Test
  void eachTwinOfTestNgHasItsOwnArguments() throws IOException {
    assertOwnArguments(
        TESTNG,
        """
        public class TariffsTest {
          @DataProvider public Object[][] all() { return new Object[][] {{new Tariffs(), 1}, {new Tariffs(), 1}}; }
          @Test(dataProvider = "all") public void looksUp(Tariffs tariffs, int zone) throws IOException { Calls.log("" + tariffs.isOnlyMine()); }
        }
        """);
  }

  @Test
  void aRaceOnAnArgumentThatTwinsMustShareIsSuspected() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.main("public class Meter { int count; public int next() { return ++count; } }");
    project.configureTests("", "");
    project.test(
        """
        public class MeterTest {
          @DataProvider public Iterator<Object[]> all() { return List.<Object[]>of(new Object[] {new Meter()}).iterator(); }
          @Test(dataProvider = "all") public void counts(Meter meter) { meter.next(); }
        }
        """);

    assertThat(project.run("deep").passed())
        .contains("1. Suspected: com.acme.Meter", "the test supplied the object");
  }

  @Test
  void wrongSqlGetsNoHintAboutTiming() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.database("create table charge (id int)");
    project.test("class ChargeTest { @Test void counts() { Db.run(\"selekt 1\"); } }");
    String hint = "The agent slows tests down";

    assertThat(project.run("check").failed()).doesNotContain(hint);

    project.test("class ChargeTest { @Test void counts() { Assertions.fail(); } }");
    assertThat(project.run("check").failed().replaceAll("\\s+(\\[\\w+]\\s+)?", " ")).contains(hint);
  }

  @Test
  void aKeyThatOnlyProductionHasMakesAnExtraRowSuspected() throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN));
    Sample clubs = Maven.withPlugin("clubs");
    clubs.write("db/production.sql", "alter table guest add constraint one unique (name);");

    assertThat(Maven.run(clubs, "verify", "-Dredflag.rows", "-Dtest=ClubTest#enrols").passed())
        .contains("production.sql declares a unique key");
  }

  @Test
  void quarkus1IsRehearsed() throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN));
    SmallProject project = new SmallProject(tool, JUPITER);
    project.sample.replace("pom.xml", "5.14.4", "5.6.0");
    project.depend("io.quarkus:quarkus-arc:1.3.2.Final", "io.quarkus:quarkus-junit5:1.3.2.Final");
    project.configureTests("", "");
    project.sample.replace(
        "pom.xml",
        "<build>",
        "<properties><maven.compiler.release>11</maven.compiler.release></properties><build>");
    project.database("create table label (code int)");
    project.sample.write("src/main/resources/application.properties", "");
    project.main(
        """
        @javax.enterprise.context.ApplicationScoped public class Labels {
          public void add() { if (Db.run("select count(*) from label") == 0) Db.run("insert into label values (1)"); }
        }
        """);
    project.sample.replace(
        "src/main/java/com/acme/Db.java",
        "DriverManager.getConnection(URL)",
        "new org.h2.Driver().connect(URL, new Properties())");
    project.test(
        "@io.quarkus.test.junit.QuarkusTest public class LabelsTest { @javax.inject.Inject Labels labels; @Test public void adds() { labels.add(); } }");

    project.run("test").passed(); // Quarkus downloads libraries, and the guard would refuse that.

    assertThat(project.run("check", "rows=true").failed())
        .contains("com.acme.Labels.add", "label")
        .doesNotContain("internal error", "does not support");
  }

  @Test
  void theTestsOfAnEarlyTestNgCountAsPassed() throws IOException {
    SmallProject project = new SmallProject(tool, SmallProject.Framework.OLD_TESTNG);
    project.sample.replace("pom.xml", "6.8.8", "6.5.2");
    project.sample.replace("build.gradle", "6.8.8", "6.5.2");
    project.configureTests("", "");
    project.test("public class TicketsTest { @Test public void counts() { Tickets.next(); } }");

    assertThat(project.run("deep").failed())
        .contains("Twins finished 1 of 1 test.", "1. Proved race: com.acme.Tickets.last");
  }

  @Test
  void aTestOfJunit4ThatFailsAsTwinsHasNotFinished() throws IOException {
    SmallProject project = new SmallProject(tool, JUNIT4);
    project.configureTests("", "");
    project.main(
        "public class Seats { static int taken; public static synchronized int take() { return ++taken; } }");
    project.test(
        "public class SeatsTest { @Test public void takes() { Assert.assertEquals(1, Seats.take()); } @Test public void adds() { Sums.twice(1); } }");

    assertThat(project.run("deep").passed())
        .contains("Twins finished 1 of 2 tests.", "did not finish as twins: SeatsTest#takes");
  }

  @Test
  void aTestOfTestNgThatTheAgentSkipsHasNotFailed() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests("", "");
    project.test(
        "public class OvenTest { @Test public void bakes() { Sums.twice(1); } @Test public void cools() {} }");

    assertThat(project.run("deep", "disabledTests=*#cools").passed())
        .contains("Twins finished 1 of 1 test.")
        .doesNotContain("they failed");
  }
}
