package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUNIT4;
import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static dev.redflag.dist.SmallProject.Framework.TESTNG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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

/** That a repetition runs only what the ordinary run has run, and with the same settings. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class DeepSelectionIT {
  private final String tool;

  DeepSelectionIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  /** Surefire 3.6 runs TestNG on the JUnit Platform. */
  @ParameterizedTest
  @ValueSource(strings = {"3.5.4", "3.6.1"})
  void nothingOfAnExcludedGroupRunsInTwinsOrInAWorker(String surefire) throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN) || surefire.equals("3.5.4"));
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests("<groups>unit</groups>", "useTestNG { includeGroups 'unit' }");
    project.sample.replace("pom.xml", "3.5.4", surefire);
    project.test(
        """
        public class OrdersTest extends Base {
          @BeforeSuite(groups = "live") public void dropSchema() throws IOException { Calls.log("excluded suite"); }
          @BeforeGroups("live") public void connect() throws IOException { Calls.log("excluded group"); }
          @BeforeMethod(groups = "unit") public void prepare() throws IOException { Calls.log("prepares"); }
          @AfterMethod(groups = "live") public void truncate() throws IOException { Calls.log("excluded tear-down"); }
          @DataProvider public Object[][] cards() throws IOException { Calls.log("excluded provider"); return new Object[][] {{"visa"}}; }
          @Test(groups = "live", dataProvider = "cards") public void pays(String card) throws IOException { Calls.log("excluded test"); }
          @Test(groups = "unit") public void adds() throws Exception {
            Thread other = new Thread(() -> Sums.twice(2));
            other.start();
            other.join();
          }
        }
        """);
    project.test(
        "public abstract class Base { @BeforeClass(groups = \"live\") public void wipe() throws IOException { Calls.log(\"excluded class\"); } }");

    assertThat(project.run("deep").passed())
        .contains("Twins finished 1 of 1", "Exploration finished 1 of 1");
    assertThat(project.calls()).containsOnly("prepares").hasSizeGreaterThan(4);

    project.sample.write("calls.log", "");
    project.run("check", "explore=true").passed();
    assertThat(project.calls()).containsOnly("prepares").hasSizeGreaterThan(1);
  }

  @Test
  void eachTestOfASuiteFileKeepsItsParameters() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests(
        "<suiteXmlFiles><file>testng.xml</file></suiteXmlFiles>",
        "useTestNG { suites 'testng.xml' }");
    project.sample.write(
        "testng.xml",
        """
        <suite name="shop"><parameter name="db" value="suite"/>
          <test name="reports"><parameter name="db" value="dev"/><classes><class name="com.acme.ReportTest"/></classes></test>
          <test name="cleanup"><parameter name="db" value="scratch"/><classes>
            <class name="com.acme.WipeTest"/>
            <class name="com.acme.PurgeTest"><parameter name="db" value="class"/><methods>
              <include name="purges"/><include name="drops"><parameter name="db" value="method"/></include>
            </methods></class>
          </classes></test>
        </suite>
        """);
    project.test(
        """
        public class ReportTest {
          static boolean isUp;
          @BeforeSuite public void start() { isUp = true; }
          @BeforeTest @Parameters("db") public void open(String db) throws IOException { Calls.log("opens " + db); }
          @Test @Parameters("db") public void reads(String db) throws IOException { Calls.log("reads " + db); Sums.twice(1); }
        }
        """);
    project.test(
        """
        public class WipeTest {
          @Test @Parameters("db") public void wipes(String db) throws IOException { Calls.log("wipes " + db + ' ' + ReportTest.isUp); Sums.twice(1); }
        }
        """);
    project.test(
        """
        public class PurgeTest {
          @Test @Parameters("db") public void purges(String db) throws IOException { Calls.log("purges " + db); Sums.twice(1); }
          @Test @Parameters("db") public void drops(String db) throws IOException { Calls.log("drops " + db); Sums.twice(1); }
          @Test public void mails() throws IOException { Calls.log("excluded"); }
        }
        """);

    assertThat(project.run("deep").passed()).contains("Twins finished 4 of 4 tests.");
    assertThat(project.calls())
        .containsOnly(
            "opens dev", "reads dev", "wipes scratch true", "purges class", "drops method");
  }

  @Test
  void aParameterizedClassIsRepeated() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(
        """
        import org.junit.jupiter.params.*; import org.junit.jupiter.params.provider.*;
        @ParameterizedClass @ValueSource(ints = {1, 2}) class TicketsTest {
          @Parameter int count;
          @Test void issues() { Tickets.next(); }
          @Nested class Inner { @ParameterizedTest @ValueSource(ints = 3) void adds(int n) { Sums.twice(n); } }
        }
        """);

    assertThat(project.run("deep").failed())
        .contains("Twins finished 2 of 2 tests.", "1. Proved race: com.acme.Tickets.last");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aParameterWhoseNameChangesIsRepeated(boolean isOnPlatform) throws IOException {
    SmallProject project = new SmallProject(tool, JUNIT4);
    project.configureTests("", isOnPlatform ? "useJUnitPlatform()" : "");
    if (isOnPlatform) {
      project.depend("org.junit.vintage:junit-vintage-engine:5.14.4");
    }
    project.test(
        """
        import org.junit.runners.Parameterized;
        @org.junit.runner.RunWith(Parameterized.class) public class TicketsTest {
          @Parameterized.Parameters(name = "{0}") public static Object[] values() { return new Object[] {UUID.randomUUID()}; }
          @Parameterized.Parameter public Object value;
          @Test public void issues() { Tickets.next(); }
        }
        """);

    assertThat(project.run("deep").failed())
        .contains("Twins finished 1 of 1 test.", "1. Proved race: com.acme.Tickets.last");
  }

  private static final String WIPE =
      """
      public class WipeTest {
        @Test %s public void wipes(%s) throws IOException { Calls.log(%s); Tickets.next(); }
      }
      """;

  @Test
  void aPrintedCommandKeepsTheParametersOfASuiteFile() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests(
        "<suiteXmlFiles><file>testng.xml</file></suiteXmlFiles>",
        "useTestNG { suites 'testng.xml' }");
    project.sample.write(
        "testng.xml",
        """
        <suite name="shop"><test name="cleanup"><parameter name="db" value="scratch"/>
          <classes><class name="com.acme.WipeTest"/><class name="com.acme.MailTest"/></classes>
        </test></suite>
        """);
    project.test(
        WIPE.formatted(
            "@Parameters(\"db\")", "@org.testng.annotations.Optional(\"dev\") String db", "db"));
    project.test(
        "public class MailTest { @Test public void mails() throws IOException { Calls.log(\"mails\"); } }");

    assertRepeatWipesOnlyScratch(project, project.run("deep").failed());
    if (project.isMaven()) {
      assertRepeatWipesOnlyScratch(
          project,
          project
              .paste(
                  "redflag deep --allowed-paths calls.log -- "
                      + String.join(" ", Maven.command("test")))
              .failed());
    }
  }

  @Test
  void aPrintedCommandKeepsEachClassInItsExecution() throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN));
    SmallProject project = new SmallProject(tool, JUPITER);
    project.configure(
        """
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version><executions>
          <execution><id>default-test</id><configuration><excludes><exclude>**/WipeTest*</exclude></excludes></configuration></execution>
          <execution><id>wipe</id><goals><goal>test</goal></goals><configuration>
            <includes><include>**/WipeTest*</include></includes><systemPropertyVariables><db>scratch</db></systemPropertyVariables>
          </configuration></execution>
        </executions></plugin>
        """,
        "");
    project.test(WIPE.formatted("", "", "System.getProperty(\"db\", \"dev\")"));
    project.test("class SumsTest { @Test void adds() { Sums.twice(1); } }");

    assertRepeatWipesOnlyScratch(project, project.run("deep").failed());
  }

  @Test
  void aPrintedCommandWithoutClassesSkipsTheTestsOfOtherModules() throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN));
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests("", "");
    Sample root = project.sample;
    project.test("public class TicketsTest { @Test public void counts() { Tickets.next(); } }");
    Files.createDirectory(root.file("app"));
    Files.move(root.file("src"), root.file("app/src"));
    root.write(
        "base/src/test/java/BaseTest.java",
        "public class BaseTest { @org.testng.annotations.Test public void runs() { System.out.println(\"BASE RAN\"); } }");
    String module =
        "<project><modelVersion>4.0.0</modelVersion><parent><groupId>com.acme</groupId><artifactId>lockers</artifactId><version>1</version></parent>%s</project>";
    root.write("base/pom.xml", module.formatted("<artifactId>base</artifactId>"));
    root.write(
        "app/pom.xml",
        module.formatted(
            "<artifactId>app</artifactId><dependencies><dependency><groupId>com.acme</groupId><artifactId>base</artifactId><version>1</version></dependency></dependencies>"));
    root.replace(
        "pom.xml",
        "<artifactId>lockers</artifactId>",
        "<artifactId>lockers</artifactId><packaging>pom</packaging><modules><module>base</module><module>app</module></modules>");

    String repeat = SmallProject.repeatsIn(project.run("deep").failed()).get(0);
    assertThat(project.paste(repeat).failed())
        .contains("com.acme.Tickets.last")
        .doesNotContain("BASE RAN");

    root.replace("app/src/main/java/com/acme/Tickets.java", "int next", "synchronized int next");
    project.paste(repeat).passed();
  }

  @Test
  void aTestOfTwoExecutionsCountsOnce() throws IOException {
    assumeTrue(tool.equals(SmallProject.MAVEN));
    SmallProject project = new SmallProject(tool, JUPITER);
    project.configure(
        """
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version><executions>
          <execution><id>again</id><goals><goal>test</goal></goals></execution>
        </executions></plugin>
        """,
        "");
    project.test("class SumsTest { @Test void adds() { Sums.twice(1); } }");

    assertThat(project.run("deep").passed()).contains("had 1 test, of which 1 may be repeated");
  }

  private static void assertRepeatWipesOnlyScratch(SmallProject project, String log)
      throws IOException {
    String repeat = SmallProject.repeatsIn(log).get(0);
    project.sample.write("calls.log", "");
    assertThat(project.paste(repeat).failed()).contains("com.acme.Tickets.last");
    assertThat(project.calls())
        .as("the ordinary run and two twins")
        .containsExactly("scratch", "scratch", "scratch");

    String tickets = project.sample.read("src/main/java/com/acme/Tickets.java");
    project.sample.replace(
        "src/main/java/com/acme/Tickets.java", "int next", "synchronized int next");
    project.paste(repeat).passed();
    project.sample.write("src/main/java/com/acme/Tickets.java", tickets);
  }

  @Test
  void theProductsOfSeveralFactoriesAreLeftOut() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests("", "");
    for (String name : List.of("Web", "Kiosk")) {
      project.test(
          "public class %sTest { @Factory public Object[] all() { return new Object[] {new Store(\"%s\")}; } }"
              .formatted(name, name));
    }
    project.test(
        "public class Store { final String kind; Store(String kind) { this.kind = kind; } @Test public void stores() throws IOException { Calls.log(kind); } }");
    project.test("public class SumsTest { @Test public void adds() { Sums.twice(1); } }");

    assertThat(project.run("deep").passed())
        .contains(
            "Twins finished 1 of 1 test.",
            "without tests that the build may exclude",
            "Store#stores");
    assertThat(project.calls()).containsExactlyInAnyOrder("Web", "Kiosk");
  }

  @Test
  void theTestsOfAFactoryAreReachedThroughIt() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests("", "");
    project.test(
        "public class StoresTest { @Factory public Object[] all() { return new Object[] {new StoreTest(1), new StoreTest(2)}; } }");
    project.test(
        "public class StoreTest { public StoreTest(int kind) {} @Test public void stores() { Sums.twice(1); } }");
    project.test("public class TicketsTest { @Test public void counts() { Tickets.next(); } }");

    assertThat(project.run("deep").failed())
        .contains("Twins finished 2 of 2 tests.", "1. Proved race: com.acme.Tickets.last");
  }

  @Test
  void anExcludedOverloadDoesNotRun() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.configureTests(
        "<excludedGroups>live</excludedGroups>", "useJUnitPlatform { excludeTags 'live' }");
    project.test(
        """
        import org.junit.jupiter.params.*; import org.junit.jupiter.params.provider.*;
        class PayTest {
          @Test void pays() throws IOException { Calls.log("pays"); Sums.twice(1); }
          @Tag("live") @ParameterizedTest @MethodSource("cards") void pays(String card) throws IOException { Calls.log("excluded"); }
          static List<String> cards() throws IOException { Calls.log("excluded source"); return List.of("visa"); }
        }
        """);

    project.run("deep").passed();
    assertThat(project.calls()).containsExactly("pays", "pays", "pays");
  }

  @Test
  void aRunnerThatOnlyFiltersLeavesOutWhatTheBuildExcluded() throws IOException {
    SmallProject project = new SmallProject(tool, JUNIT4);
    project.configureTests(
        "<test>*Test, !StoreTest#ships</test>", "filter.excludeTestsMatching '*.ships'");
    project.test(
        """
        import org.junit.runner.*; import org.junit.runner.manipulation.*; import org.junit.runner.notification.*;
        public class Script extends Runner implements Filterable {
          final Class<?> type;
          final List<Description> steps = new ArrayList<>();
          public Script(Class<?> type) {
            this.type = type;
            List.of("ships", "lists").forEach(name -> steps.add(Description.createTestDescription(type, name)));
          }
          @Override public void filter(Filter filter) { steps.removeIf(step -> !filter.shouldRun(step)); }
          @Override public Description getDescription() {
            Description all = Description.createSuiteDescription(type);
            steps.forEach(all::addChild);
            return all;
          }
          @Override public void run(RunNotifier notifier) {
            for (Description step : steps) {
              notifier.fireTestStarted(step);
              try { Calls.log(step.getMethodName()); } catch (IOException e) { throw new UncheckedIOException(e); }
              notifier.fireTestFinished(step);
            }
          }
        }
        """);
    project.test("@org.junit.runner.RunWith(Script.class) public class StoreTest {}");
    project.test("public class SumsTest { @Test public void adds() { Sums.twice(1); } }");

    project.run("deep").passed();
    assertThat(project.calls()).containsExactly("lists", "lists");
  }

  private SmallProject cucumber(String step) throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.depend(
        "org.junit.platform:junit-platform-suite:1.14.4",
        "org.junit.platform:junit-platform-engine:1.14.4",
        "org.junit.platform:junit-platform-commons:1.14.4",
        "io.cucumber:cucumber-java:7.23.0",
        "io.cucumber:cucumber-junit-platform-engine:7.23.0");
    project.database("create table charge (id int)");
    project.main(
        "public class Cards { public void charge() { if (Db.run(\"select count(*) from charge\") >= 0) Db.run(\"insert into charge values (1)\"); } }");
    project.sample.write(
        "src/test/resources/junit-platform.properties", "cucumber.plugin=json:report.json\n");
    project.sample.write(
        "src/test/resources/shop/pay.feature",
        """
        Feature: Pay
          Scenario: Charge a card (sandbox)
            When I charge "sandbox"
          @live
          Scenario: Charge a card (live)
            When I charge "live"
        """);
    project.test(
        """
        import org.junit.platform.suite.api.*;
        @Suite @IncludeEngines("cucumber") @SelectPackages("shop") @ConfigurationParameter(key = "cucumber.glue", value = "com.acme")
        public class RunTest {}
        """);
    project.test(
        "public class Steps { @io.cucumber.java.en.When(\"I charge {string}\") public void charge(String where) throws IOException { Calls.log(where); "
            + step
            + " } }");
    project.configureTests(
        "<excludedGroups>live</excludedGroups>", "useJUnitPlatform { excludeTags 'live' }");
    return project;
  }

  @Test
  void anExcludedScenarioIsNotRehearsedAndTheReportStays() throws IOException {
    SmallProject project = cucumber("new Cards().charge();");

    assertThat(project.run("deep").passed()).contains("Rehearsals finished 1 of 1 test.");
    assertThat(project.calls()).containsExactly("sandbox", "sandbox");
    assertThat(project.sample.read("report.json")).contains("sandbox");
  }

  @Test
  void aReportThatAnAnnotationNamesStays() throws IOException {
    SmallProject project = cucumber("new Cards().charge();");
    project.sample.replace(
        "src/test/java/com/acme/RunTest.java",
        "public class",
        "@ConfigurationParameter(key = \"cucumber.plugin\", value = \"json:annotated.json\") public class");
    project.sample.replace(
        "src/test/java/com/acme/Steps.java",
        "public class Steps {",
        "public class Steps { @io.cucumber.java.Before public void note(io.cucumber.java.Scenario s) throws IOException { s.attach(\"\", \"text/plain\", Calls.log(\"before\") ? \"ordinary\" : \"repeated\"); }");

    assertThat(project.run("deep").passed()).contains("Rehearsals finished 1 of 1 test.");
    assertThat(project.sample.read("annotated.json"))
        .contains("ordinary")
        .doesNotContain("repeated");
  }

  @Test
  void noJvmStartsForAnEngineThatNoStepAppliesTo() throws IOException {
    SmallProject project = cucumber("Sums.twice(1);");

    assertThat(project.run("deep").passed())
        .contains("Only the ordinary run and the scan checked anything");
    assertThat(project.calls()).containsExactly("sandbox");
  }
}
