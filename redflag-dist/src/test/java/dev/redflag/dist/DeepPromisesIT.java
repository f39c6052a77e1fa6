package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUNIT4;
import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static dev.redflag.dist.SmallProject.Framework.OLD_TESTNG;
import static dev.redflag.dist.SmallProject.Framework.TESTNG;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** That a deep search does no harm, and passes only what it has checked, with each build tool. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class DeepPromisesIT {
  private static final String TICKETS_TEST =
      "public class TicketsTest { @Test public void counts() { Tickets.next(); } }";
  private static final String SUMS_TEST =
      "public class SumsTest { @Test public void adds() { Sums.twice(1); } }";
  private static final String FAILSAFE =
      """
      <plugin><artifactId>maven-failsafe-plugin</artifactId>
        <executions><execution><goals><goal>integration-test</goal><goal>verify</goal></goals></execution></executions>
      </plugin>
      """;

  private final String tool;

  DeepPromisesIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  private static String exec(String phase, String command) {
    return "<execution><id>%s</id><phase>%s</phase><goals><goal>exec</goal></goals><configuration><executable>sh</executable><arguments><argument>-c</argument><argument>%s</argument></arguments></configuration></execution>"
        .formatted(phase, phase, command);
  }

  private static String execPlugin(String... executions) {
    return "<plugin><groupId>org.codehaus.mojo</groupId><artifactId>exec-maven-plugin</artifactId><version>3.5.1</version><executions>"
        + String.join("", executions)
        + "</executions></plugin>";
  }

  @Test
  void noPartOfTheBuildRunsTwice() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(TICKETS_TEST);
    project.configure(
        execPlugin(exec("generate-sources", "echo generated >> calls.log")),
        "def calls = file('calls.log'); test.doFirst { calls << 'generated\\n' }");
    assertThat(project.run("check", "deep").failed())
        .contains("1. Proved race: com.acme.Tickets.last");
    assertThat(project.calls()).containsExactly("generated");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check publish deep", "deep check publish"})
  void aFailedTestFailsTheUsersOwnPhasesAndNothingIsPublished(String words) throws IOException {
    SmallProject project = publishing();
    project.test("class FailingTest { @Test void fails() { Assertions.fail(); } }");
    project
        .run(words.replace("publish", project.isMaven() ? "install" : "publish").split(" ", -1))
        .failed();
    assertThat(project.sample.file("published")).doesNotExist();
    assertThat(project.run("deep").passed())
        .contains("they failed in the ordinary run: FailingTest#fails.");
  }

  @Test
  void aRaceOfTheOrdinaryRunIsNotPublished() throws IOException {
    SmallProject project = publishing();
    project.test(
        """
        class RacingTest {
          @Test void races() throws Exception {
            Thread other = new Thread(Tickets::next);
            other.start();
            Tickets.next();
            other.join();
          }
        }
        """);
    String log = project.run("check", project.isMaven() ? "install" : "publish", "deep").failed();
    assertThat(log).contains("1. Proved race: com.acme.Tickets.last");
    assertThat(project.sample.file("published")).doesNotExist();
    assertThat(project.paste(SmallProject.repeatsIn(log).get(0)).failed())
        .contains("com.acme.Tickets.last");
    assertThat(project.sample.file("published")).doesNotExist();
  }

  private SmallProject publishing() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(SUMS_TEST);
    project.sample.replace(
        "pom.xml",
        "<dependencies>",
        "<properties><maven.install.skip>true</maven.install.skip></properties><dependencies>");
    project.configure(
        execPlugin(exec("install", "touch published")),
        "def mark = file('published'); tasks.register('publish') { mustRunAfter 'check'; doLast { mark << '' } }");
    return project;
  }

  @Test
  void integrationTestsAreRepeatedWhileTheirServerIsUp() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(
        "class TicketsIT { @Test void counts() throws IOException { Files.size(Path.of(\"server\")); Tickets.next(); } }");
    project.configure(
        FAILSAFE
            + execPlugin(
                exec("pre-integration-test", "touch server"),
                exec("post-integration-test", "rm server")),
        """
        def server = file('server')
        tasks.register('start') { doLast { server << '' } }
        tasks.register('stop') { doLast { server.delete() } }
        test { dependsOn 'start'; finalizedBy 'stop' }
        redflagDeep.mustRunAfter 'stop'
        """);
    String log = project.run("check", "deep").failed();
    assertThat(log).contains("1. Proved race: com.acme.Tickets.last");
    assertThat(project.paste(SmallProject.repeatsIn(log).get(0)).failed())
        .contains("Shared through: com.acme.Tickets.last");
  }

  @Test
  void aTestNgTestThatMustRunOnceDoesSoWithItsSetUp() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.test(
        """
        public class ImportTest {
          @BeforeClass public void load() throws IOException { Calls.log("before class"); }
          @AfterClass public void send() throws IOException { Calls.log("after class"); }
          @Test public void imports() throws IOException { Calls.log("imports"); }
        }
        """);
    project.test(
        """
        @Listeners(Timer.class) public class OrdersTest extends Base {
          @BeforeMethod public void place(java.lang.reflect.Method test) throws IOException { Calls.log("before " + test.getName()); }
          @Test public void pays() throws IOException { Calls.log("pays"); }
        }
        """);
    project.test(
        "public abstract class Base { @Test public void counts() { org.testng.Assert.assertTrue(ServerTest.isUp); Tickets.next(); } }");
    project.test(
        """
        import org.testng.*;
        public class Timer implements IInvokedMethodListener {
          final Set<Object> started = ConcurrentHashMap.newKeySet();
          @Override public void beforeInvocation(IInvokedMethod method, ITestResult result) { started.add(result.getMethod()); }
          @Override public void afterInvocation(IInvokedMethod method, ITestResult result) {
            try { if (!started.remove(result.getMethod())) Calls.log("unpaired"); } catch (IOException e) { throw new UncheckedIOException(e); }
          }
        }
        """);
    project.test(
        "public class ServerTest { static boolean isUp; @BeforeSuite public void start() { isUp = true; } @Test public void answers() {} }");
    String log = project.run("deep", "notRepeated=ImportTest:OrdersTest#pays").failed();
    assertThat(log).contains("1. Proved race: com.acme.Tickets.last");
    assertThat(project.paste(SmallProject.repeatsIn(log).get(0)).failed())
        .contains("Shared through: com.acme.Tickets.last");
    assertThat(project.calls())
        .containsOnlyOnce("before class", "after class", "imports", "before pays", "pays")
        .doesNotContain("unpaired");
  }

  @Test
  void anOldTestNgRepeatsAndCountsOnlyThePlannedTests() throws IOException {
    SmallProject project = new SmallProject(tool, OLD_TESTNG);
    project.configure(
        "<plugin><artifactId>maven-surefire-plugin</artifactId><version>2.22.2</version></plugin>",
        "");
    project.test(
        """
        public class TicketsTest {
          @Test public void adds() { Sums.twice(1); }
          @Test public void counts() { Tickets.next(); }
          @Test public void waits() throws Exception { Thread t = new Thread(() -> Sums.twice(2)); t.start(); t.join(); }
        }
        """);
    String log = project.run("deep").failed();
    assertThat(log)
        .contains("1. Proved race: com.acme.Tickets.last", "Exploration finished 1 of 1 test")
        .doesNotContain("internal error", "concurrent test");
    assertThat(project.paste(SmallProject.repeatsIn(log).get(0)).failed())
        .contains("Shared through: com.acme.Tickets.last")
        .doesNotContain("internal error", "failed without a finding");
  }

  @Test
  void aJunit4TestThatMustRunOnceDoesSoWithAnyRunner() throws IOException {
    SmallProject project = new SmallProject(tool, JUNIT4);
    project.test(SUMS_TEST);
    project.test(
        """
        import org.junit.runner.*; import org.junit.runner.notification.*; import org.junit.runners.model.*;
        public class Scenarios extends org.junit.runners.ParentRunner<String> {
          public Scenarios(Class<?> type) throws InitializationError { super(type); }
          @Override protected List<String> getChildren() { return List.of("pays", "browses"); }
          @Override protected Description describeChild(String name) { return Description.createTestDescription(getTestClass().getJavaClass(), name); }
          @Override protected void runChild(String name, RunNotifier notifier) {
            runLeaf(new Statement() { @Override public void evaluate() throws IOException { Calls.log(name); } }, describeChild(name), notifier);
          }
        }
        """);
    project.test(
        """
        import org.junit.runner.*; import org.junit.runner.notification.*;
        public class Script extends Runner {
          final Description all;
          public Script(Class<?> type) {
            all = Description.createSuiteDescription(type);
            List.of("ships", "lists").forEach(name -> all.addChild(Description.createTestDescription(type, name)));
          }
          @Override public Description getDescription() { return all; }
          @Override public void run(RunNotifier notifier) {
            for (Description step : all.getChildren()) {
              notifier.fireTestStarted(step);
              try { Calls.log(step.getMethodName()); } catch (IOException e) { throw new UncheckedIOException(e); }
              notifier.fireTestFinished(step);
            }
          }
        }
        """);
    project.test("@org.junit.runner.RunWith(Scenarios.class) public class ShopTest {}");
    project.test("@org.junit.runner.RunWith(Script.class) public class StoreTest {}");
    assertThat(project.run("deep", "notRepeated=*#pays:*#ships").passed())
        .contains(
            "their runner cannot leave out another test that must run only once: StoreTest#lists.");
    assertThat(project.calls())
        .containsOnlyOnce("pays", "ships", "lists")
        .filteredOn("browses"::equals)
        .hasSize(2);
  }

  @Test
  void theUsersFilesStayAsAPlainRunLeavesThem() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    for (String file : List.of("notes.txt", "conf/app.conf", "old.txt", "calls.log")) {
      project.sample.write(file, "of the user\n");
    }
    project.test(
        """
        class NotesTest {
          static final Path FILE = Path.of("notes.txt"), BACKUP = Path.of("notes.bak");
          @BeforeEach void setAside() throws IOException { Files.copy(FILE, BACKUP, StandardCopyOption.REPLACE_EXISTING); Files.writeString(FILE, ""); }
          @AfterEach void restore() throws IOException { Files.move(BACKUP, FILE, StandardCopyOption.REPLACE_EXISTING); }
          @Test void startsEmpty() { Sums.twice(1); }
        }
        """);
    project.test(
        """
        class SettingsTest {
          @BeforeAll static void hide() { new File("conf").renameTo(new File("conf.off")); }
          @AfterAll static void show() { new File("conf.off").renameTo(new File("conf")); }
          @Test void hasDefaults() { Sums.twice(1); }
        }
        """);
    project.test(
        """
        class LogTest {
          @Test void appends() throws IOException { Sums.twice(1); Calls.log("appends"); }
          @Test void usesADatabase() throws Exception { Sums.twice(1); java.sql.DriverManager.getConnection("jdbc:h2:./data").close(); }
          @Test void deletesWhenRepeated() throws IOException { if (!Calls.log("tries")) Files.delete(Path.of("old.txt")); }
        }
        """);
    project.run("check", "skip=true").passed();
    project.sample.write("calls.log", "");
    assertThat(project.run("deep", "rows=false").passed())
        .contains(
            "Not repeated: LogTest#deletesWhenRepeated, LogTest#usesADatabase, NotesTest#startsEmpty, SettingsTest#hasDefaults.",
            "had 5 tests, of which 2 may be repeated");
    for (String file : List.of("notes.txt", "conf/app.conf", "old.txt")) {
      assertThat(project.sample.read(file)).isEqualTo("of the user\n");
    }
    assertThat(project.calls()).filteredOn("appends"::equals).hasSize(3);
  }

  @Test
  void aStepWhoseTestsAllFailAgainIsBroken() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(
        """
        class TicketsTest {
          @BeforeAll static void connect() throws IOException { if (!Calls.log("connects")) throw new IOException("the server is gone"); }
          @Test void counts() { Tickets.next(); }
        }
        """);
    assertThat(project.run("deep").failed())
        .contains("The step twins broke", "the server is gone", "start it before the build");
  }

  @Test
  void everyTestThatIsLeftOutIsNamed() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(
        """
        class ServicesTest {
          @BeforeAll static void start() throws IOException { Calls.log("set up"); throw new IllegalStateException(); }
          @Test void works() {}
        }
        """);
    project.test(
        """
        class ChannelsTest {
          @org.junit.jupiter.params.ParameterizedTest @org.junit.jupiter.params.provider.ValueSource(strings = {"web", "kiosk"})
          void counts(String channel) { Assumptions.assumeFalse(channel.equals("kiosk")); Tickets.next(); }
          @Test void needsDocker() { Assumptions.abort(); }
        }
        """);
    assertThat(project.run("deep").failed())
        .contains(
            "their set-up failed in the ordinary run: com.acme.ServicesTest.",
            "they skip themselves: ChannelsTest#needsDocker.",
            "had 2 tests, of which 1 may be repeated",
            "1. Proved race: com.acme.Tickets.last");
    assertThat(project.calls()).containsExactly("set up");
  }

  @Test
  void aProjectWithoutTestsDoesNotPass() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    Distribution.delete(project.sample.file("src/test"));
    assertThat(project.run("deep").failed()).contains("the agent saw no test");
  }

  @Test
  void repeatRunsOnlyItsTestAndFailsWithoutIt() throws IOException {
    SmallProject project = new SmallProject(tool, JUNIT4);
    String test =
        """
        @org.junit.runner.RunWith(org.junit.runners.Parameterized.class)
        public class TicketsTest {
          @org.junit.runners.Parameterized.Parameters(name = "{0}") public static Object[] channels() { return new Object[] {"it's $(web), too", "kiosk"}; }
          @org.junit.runners.Parameterized.Parameter public String channel;
          @Test public void z$hlt() { Tickets.next(); }
          @Test public void mails() throws Exception { Calls.log(channel); new ProcessBuilder("true").start().waitFor(); }
        }
        """;
    project.test(test);
    project.run("check", "skip=true").passed();
    project.sample.write("calls.log", "");
    String repeat = SmallProject.repeatsIn(project.run("deep", "--offline").failed()).get(0);
    assertThat(repeat).containsPattern(" (-o|--offline) ");
    assertThat(project.paste(repeat).failed()).contains("Shared through: com.acme.Tickets.last");
    assertThat(project.calls()).containsOnlyOnce("kiosk");

    project.main(
        "public class Tickets { static int last; public static synchronized int next() { return ++last; } }");
    project.paste(repeat).passed();
    project.test(test.replace("z$hlt", "renamed"));
    assertThat(project.paste(repeat).failed()).contains("no test of this command ran");
  }

  @Test
  void repeatSelectsTheTestsOfBothAccesses() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.main(
        """
        public class Stats {
          static int orders;
          static final Thread REPORTER = new Thread(() -> { while (orders >= 0) Thread.yield(); });
          static { REPORTER.setDaemon(true); }
          public static void start() { if (!REPORTER.isAlive()) REPORTER.start(); }
          public static void stop() throws InterruptedException { orders = -1; REPORTER.join(); }
        }
        """);
    project.test(
        """
        @TestMethodOrder(MethodOrderer.MethodName.class)
        class StatsTest {
          @BeforeEach void start() { Stats.start(); }
          @Test void about() {}
          @Test void orders() throws Exception { Stats.stop(); }
        }
        """);
    String repeat =
        SmallProject.repeatsIn(project.run("deep", "twins=false", "explore=false").failed()).get(0);
    assertThat(repeat).containsPattern("StatsTest/(about:/)?orders");
    assertThat(project.paste(repeat).failed()).contains("com.acme.Stats.orders");
  }

  @Test
  void aModuleThatOnlyTestsUseIsTestCode() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    Sample root = project.sample;
    project.test("class FixturesTest { @Test void counts() { Fixtures.next(); Sums.twice(1); } }");
    Files.createDirectory(root.file("app"));
    Files.move(root.file("src"), root.file("app/src"));
    root.write(
        "fixtures/src/main/java/com/acme/Fixtures.java",
        "package com.acme; public class Fixtures { static int last; public static int next() { return ++last; } }");
    String module =
        "<project><modelVersion>4.0.0</modelVersion><parent><groupId>com.acme</groupId><artifactId>lockers</artifactId><version>1</version></parent>%s</project>";
    root.write("fixtures/pom.xml", module.formatted("<artifactId>fixtures</artifactId>"));
    root.write(
        "app/pom.xml",
        module.formatted(
            "<artifactId>app</artifactId><dependencies><dependency><groupId>com.acme</groupId><artifactId>fixtures</artifactId><version>1</version><scope>test</scope></dependency></dependencies>"));
    root.replace(
        "pom.xml",
        "<dependencies>",
        "<packaging>pom</packaging><modules><module>fixtures</module><module>app</module></modules><dependencies>");
    root.write("settings.gradle", root.read("settings.gradle") + "\ninclude 'app', 'fixtures'");
    root.write("fixtures/build.gradle", "plugins { id 'java' }");
    root.write(
        "app/build.gradle",
        root.read("build.gradle").replaceFirst(".*dev.redflag.*", "")
            + "\ndependencies { testImplementation project(':fixtures') }");
    assertThat(project.run("deep").passed())
        .contains("Twins finished 1 of 1 test")
        .doesNotContain("Proved race");
  }
}
