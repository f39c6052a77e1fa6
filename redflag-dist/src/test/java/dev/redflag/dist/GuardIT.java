package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUNIT4;
import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static dev.redflag.dist.SmallProject.Framework.TESTNG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** That a repetition changes only what the build has created, or what the user has named. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class GuardIT {
  private static final int BACKUPS = 40;
  private static final Path H2 = Path.of(System.getProperty("dist.h2"));

  private final String tool;
  private final AtomicInteger requests = new AtomicInteger();

  /** Stands for a service or a proxy that the user has started before the build. */
  private HttpServer server;

  GuardIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  /** Each test has one kind of effect, in a call that every mode repeats. */
  private SmallProject withEachEffect() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.database("create table account (paid int); insert into account values (0)");
    project.main(
        """
        import java.net.*;
        public class Shop {
          private static void book() { Db.run("update account set paid = 1 + 0 * " + Db.run("select paid from account")); }
          private static void get(URLConnection call) throws IOException { ((HttpURLConnection) call).getResponseCode(); }
          public void stays() { book(); }
          public void deletes() throws IOException { try (var all = Files.list(Path.of("backups"))) { Files.deleteIfExists(all.sorted().findFirst().get()); } book(); }
          public void appends() throws IOException { Files.writeString(Path.of("ledger.csv"), "pay\\n", StandardOpenOption.APPEND); book(); }
          public void spools() throws IOException { File.createTempFile("mail", ".eml", new File("outbox")); book(); }
          public void runsHook() throws Exception { new ProcessBuilder("sh", "-c", "echo ran >> hooks.log").start().waitFor(); book(); }
          public void calls() throws IOException { get(URI.create("http://localhost:PORT/").toURL().openConnection()); book(); }
          public void callsThroughProxy() throws IOException {
            get(URI.create("http://shop.invalid/").toURL().openConnection(new Proxy(Proxy.Type.HTTP, new InetSocketAddress("localhost", PORT))));
            book();
          }
          public void stores() throws Exception {
            try (var c = java.sql.DriverManager.getConnection("jdbc:h2:./data/dev")) { c.createStatement().execute("insert into orders values (4)"); }
            book();
          }
        }
        """
            .replace("PORT", Integer.toString(server.getAddress().getPort())));
    project.test(
        """
        @TestMethodOrder(MethodOrderer.MethodName.class) class ShopTest {
          @BeforeAll static void connect() { Db.run("select 1"); }
          @BeforeEach void race() { Tickets.next(); }
          static void inTwoThreads() throws Exception { Thread other = new Thread(() -> Sums.twice(1)); other.start(); Sums.twice(2); other.join(); }
          @Test void stays() throws Exception { new Shop().stays(); inTwoThreads(); }
          @Test void deletes() throws Exception { new Shop().deletes(); inTwoThreads(); }
          @Test void appends() throws Exception { new Shop().appends(); inTwoThreads(); }
          @Test void spools() throws Exception { new Shop().spools(); inTwoThreads(); }
          @Test void runsHook() throws Exception { new Shop().runsHook(); inTwoThreads(); }
          @Test void calls() throws Exception { new Shop().calls(); inTwoThreads(); }
          @Test void callsThroughProxy() throws Exception { new Shop().callsThroughProxy(); inTwoThreads(); }
          @Test void stores() throws Exception { new Shop().stores(); inTwoThreads(); }
        }
        """);
    for (int i = 0; i < BACKUPS; i++) {
      project.sample.write("backups/" + (10 + i), "backup");
    }
    project.sample.write("ledger.csv", "");
    project.sample.write("hooks.log", "");
    Files.createDirectory(project.sample.file("outbox"));
    createOrders(project);
    return project;
  }

  private static void createOrders(SmallProject project) throws IOException {
    sql(project, "create table orders (id int); insert into orders values (1), (2), (3)");
  }

  private static int countOrders(SmallProject project) throws IOException {
    return Integer.parseInt(sql(project, "select count(*) from orders").lines().toList().get(1));
  }

  private static String sql(SmallProject project, String statement) throws IOException {
    return sql(project, "data/dev", statement);
  }

  private static String sql(SmallProject project, String database, String statement)
      throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return Execution.of(
            project.sample.directory(),
            Map.of(),
            List.of(
                java,
                "-cp",
                H2.toString(),
                "org.h2.tools.Shell",
                "-url",
                "jdbc:h2:./" + database,
                "-user",
                "",
                "-password",
                "",
                "-sql",
                statement))
        .passed();
  }

  /** Returns how often each kind of effect has happened so far. */
  private Map<String, Integer> effectsOn(SmallProject project) throws IOException {
    return new TreeMap<>(
        Map.of(
            "deleted",
            BACKUPS - countFiles(project, "backups"),
            "appended",
            (int) project.sample.read("ledger.csv").lines().count(),
            "spooled",
            countFiles(project, "outbox"),
            "hooks",
            (int) project.sample.read("hooks.log").lines().count(),
            "requests",
            requests.get(),
            "rows",
            countOrders(project) - 3));
  }

  private static int countFiles(SmallProject project, String directory) throws IOException {
    try (Stream<Path> files = Files.list(project.sample.file(directory))) {
      return (int) files.count();
    }
  }

  @Test
  void noModeHasMoreEffectsThanAPlainRun() throws IOException {
    SmallProject project = withEachEffect();
    project.run("check", "skip=true").passed();
    Map<String, Integer> plain = effectsOn(project);
    assertThat(plain.values()).containsExactly(1, 1, 1, 2, 1, 1);

    String deep = run(project, plain, "deep", "for=1s").failed();
    assertThat(deep)
        .contains(
            "had 8 tests, of which 2 may be repeated",
            "Rehearsals finished 1 of 2",
            "Twins finished 1 of 2",
            "Exploration finished 1 of 2",
            "1. Proved race: com.acme.Tickets.last");
    assertThat(run(project, plain, "check", "rows=true").passed())
        .containsIgnoringCase("rehearsed 1 writing method");
    assertThat(run(project, plain, "check", "explore=true", "for=1s").passed())
        .contains("2 tests use localhost:");
    run(project, plain, "check", "baseline", "explore=true", "for=1s").passed();

    Files.deleteIfExists(project.sample.file("redflag-baseline.txt"));
    assertThat(run(project, plain, "check", "twins=true").failed())
        .contains("com.acme.Tickets.last");
    assertThat(run(project, plain, "check", "explore=true", "inPlace=true", "for=1s").passed())
        .contains("explored 2 of 8 tests");

    // A printed command runs only its own tests, each of them once in full.
    Map<String, Integer> expected = effectsOn(project);
    List.of("deleted", "requests").forEach(kind -> expected.merge(kind, 1, Integer::sum));
    String repeat = SmallProject.repeatsIn(deep).get(0);
    assertThat(project.paste(repeat.replace("/stays", "/deletes:/calls:/stays")).failed())
        .contains("com.acme.Tickets.last", "Not repeated: ShopTest#deletes");
    assertThat(effectsOn(project)).isEqualTo(expected);
  }

  /** Runs a build, and asserts that it has exactly the effects of a plain one. */
  private Execution run(SmallProject project, Map<String, Integer> plain, String... words)
      throws IOException {
    Map<String, Integer> before = effectsOn(project);
    Execution execution = project.run(words);
    Map<String, Integer> added = effectsOn(project);
    added.replaceAll((kind, count) -> count - before.get(kind));
    assertThat(added).as(execution.log()).isEqualTo(plain);
    return execution;
  }

  @Test
  void theOptionsThatTheAnswerNamesAllowTheEffects() throws IOException {
    SmallProject project = withEachEffect();
    String[] steps = {"deep", "rows=false", "explore=false"};
    String log = project.run(steps).failed();
    int port = server.getAddress().getPort();
    assertThat(log)
        .contains(
            "2 tests use localhost:"
                + port
                + ", which runs in another process. If its contents may change, add -");

    // The ordinary run creates each mail, so only a repetition learns of their directory.
    Stream<String> consent =
        Pattern.compile("-[DP]redflag\\.(allowed\\w+=[^']*?)(?:'|\\. Not)")
            .matcher(log)
            .results()
            .map(match -> match.group(1));
    assertThat(
            project.run(Stream.concat(Stream.of(steps), consent).toArray(String[]::new)).failed())
        .contains("of which 7 may be repeated", "Twins finished 7 of 7");
    assertThat(effectsOn(project))
        .containsEntry("hooks", 2)
        .containsEntry("requests", 8)
        .containsEntry("appended", 4)
        .containsEntry("rows", 4);
  }

  @Test
  void whatTheBuildCreatesNeedsNoOption() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    project.test(
        """
        import java.net.*; import java.sql.*;
        class OwnTest {
          static void store(String url) throws SQLException { try (var c = DriverManager.getConnection(url)) { c.createStatement().execute("select 1"); } Sums.twice(1); }
          @Test void inMemory() throws SQLException { store("jdbc:h2:mem:"); }
          @Test void inTheBuildsDirectory() throws SQLException { store("jdbc:h2:./OUTPUT/db"); }
          @Test void inANewFile() throws SQLException { store("jdbc:h2:./fresh/db"); }
          @Test void onItsOwnServer() throws IOException {
            try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()); var client = new Socket(server.getInetAddress(), server.getLocalPort())) { client.getOutputStream().write(Sums.twice(1)); }
          }
        }
        """
            .replace("OUTPUT", project.isMaven() ? "target" : "build"));

    assertThat(project.run("deep", "rows=false").passed()).contains("Twins finished 4 of 4 tests.");
  }

  @Test
  void aStepAloneMayUseTheDatabaseAndTheDirectoryThatItsOrdinaryRunCreates() throws IOException {
    for (String step : List.of("rows=true", "twins=true")) {
      SmallProject project = new SmallProject(tool, JUPITER);
      project.main(
          """
        import java.sql.*;
        public class Uploads {
          static {
            try { Files.createDirectories(Path.of("uploads")); }
            catch (Exception e) { throw new IllegalStateException(e); }
          }
          static final String URL = "jdbc:h2:./fresh/db;DB_CLOSE_DELAY=-1;INIT=create table if not exists seen as select 0 n";
          public static synchronized void count() throws SQLException {
            try (Connection c = DriverManager.getConnection(URL); Statement s = c.createStatement()) {
              s.executeQuery("select n from seen").next(); s.executeUpdate("update seen set n = n + 1");
            }
          }
        }
        """);
      project.test(
          "class UploadsTest { @Test void counts() throws Exception { Uploads.count(); } }");

      assertThat(project.run("check", step).passed()).doesNotContain("Not repeated");
      assertThat(sql(project, "fresh/db", "select n from seen").lines()).element(1).isEqualTo("1");
    }
  }

  @Test
  void theEffectOfAClassInitializerHappensOnceAndFailsNoTest() throws IOException {
    SmallProject project = new SmallProject(tool, JUPITER);
    createOrders(project);
    project.database("create table account (paid int); insert into account values (0)");
    project.sample.write("ledger.csv", "");
    project.main(
        """
      import java.sql.*;
      public class Shop {
        static class Store { static final Connection DB; static { try { DB = DriverManager.getConnection("jdbc:h2:./data/dev"); } catch (SQLException e) { throw new IllegalStateException(e); } } }
        static class Ledger { static final Writer OUT; static { try { OUT = new FileWriter("ledger.csv", true); } catch (IOException e) { throw new UncheckedIOException(e); } } }
        public void books() { Db.run("update account set paid = 1 + 0 * " + Db.run("select paid from account")); }
        public void notes() throws IOException { Ledger.OUT.append("pay\\n").flush(); books(); }
        public void stores() throws SQLException { Store.DB.createStatement().executeQuery("select * from orders"); Store.DB.createStatement().execute("insert into orders values (4)"); }
      }
      """);
    project.test(
        """
      @TestMethodOrder(MethodOrderer.MethodName.class) class ShopTest {
        @Test void a() { Db.run("select 1"); new Shop().books(); }
        @Test void b() throws Exception { new Shop().notes(); }
        @Test void c() { Assertions.assertNotNull(Shop.Ledger.OUT); }
        @Test void d() throws Exception { new Shop().stores(); }
      }
      """);

    assertThat(project.run("check", "rows=true").passed()).contains("ledger.csv", "dev.mv.db");
    assertThat(project.sample.read("ledger.csv")).isEqualTo("pay\n");
    assertThat(countOrders(project)).isEqualTo(4);
  }

  private static final String ORDERS =
      """
      public class Orders {
        public static volatile String name = "dev";
        public static void clear() throws Exception {
          try (var c = java.sql.DriverManager.getConnection("jdbc:h2:./data/" + name)) { c.createStatement().execute("create table if not exists orders (id int); delete from orders"); }
        }
      }
      """;

  private SmallProject withOrders(SmallProject.Framework framework) throws IOException {
    SmallProject project = new SmallProject(tool, framework);
    project.main(ORDERS);
    project.test(
        "public class OrdersTest { @Test public void clears() throws Exception { Calls.log(Orders.name); Orders.clear(); } }");
    createOrders(project);
    return project;
  }

  private static void useSuite(SmallProject project, String contents) throws IOException {
    project.configureTests(
        "<suiteXmlFiles><file>testng.xml</file></suiteXmlFiles>",
        "useTestNG { suites 'testng.xml' }");
    project.sample.write("testng.xml", "<suite name='all'>" + contents + "</suite>");
  }

  @Test
  void aTestIsNotRepeatedWithoutTheSetUpOfItsSuite() throws IOException {
    SmallProject project = withOrders(TESTNG);
    project.test(
        """
        public class Scratch {
          @BeforeSuite public void copy() throws Exception { new ProcessBuilder("true").start().waitFor(); Orders.name = "scratch"; }
        }
        """);
    useSuite(
        project,
        "<test name='orders'><classes><class name='com.acme.Scratch'/><class name='com.acme.OrdersTest'/></classes></test>");

    assertThat(project.run("deep").passed()).contains("they need the set-up in com.acme.Scratch");
    assertThat(project.calls()).containsExactly("scratch");
    assertThat(countOrders(project)).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"suite file", "build", "JUnit 4"})
  void aRepetitionHasTheListenersOfTheOrdinaryRun(String source) throws IOException {
    boolean isJunit = source.equals("JUnit 4");
    assumeTrue(!isJunit || tool.equals(SmallProject.MAVEN), "Gradle gives JUnit 4 no listeners");
    SmallProject project = withOrders(isJunit ? JUNIT4 : TESTNG);
    project.test(
        isJunit
            ? "public class Scratch extends org.junit.runner.notification.RunListener { @Override public void testRunStarted(org.junit.runner.Description all) { Orders.name = \"scratch\"; } }"
            : "public class Scratch implements org.testng.ISuiteListener { @Override public void onStart(org.testng.ISuite suite) { Orders.name = \"scratch\"; } }");
    if (source.equals("suite file")) {
      useSuite(
          project,
          "<listeners><listener class-name='com.acme.Scratch'/></listeners><test name='orders'><classes><class name='com.acme.OrdersTest'/></classes></test>");
    } else {
      project.configureTests(
          "<properties><property><name>listener</name><value>com.acme.Scratch</value></property></properties>",
          "useTestNG { listeners << 'com.acme.Scratch' }");
    }

    assertThat(project.run("deep", "rows=false").passed()).contains("Twins finished 1 of 1 test.");
    assertThat(project.calls()).hasSize(3).containsOnly("scratch");
    assertThat(countOrders(project)).isEqualTo(3);
  }

  @Test
  void aRepetitionKnowsTheExcludedGroups() throws IOException {
    SmallProject project = new SmallProject(tool, TESTNG);
    project.configureTests(
        "<excludedGroups>live</excludedGroups>", "useTestNG { excludeGroups 'live' }");
    project.test(
        """
        public class PayTest {
          @DataProvider public Object[][] accounts(org.testng.ITestContext context) {
            return List.of(context.getExcludedGroups()).contains("live") ? new Object[][] {{"sandbox"}} : new Object[][] {{"sandbox"}, {"live"}};
          }
          @Test(dataProvider = "accounts") public void charges(String account) throws IOException { Calls.log(account); Sums.twice(1); }
        }
        """);

    assertThat(project.run("deep").passed()).contains("Twins finished 1 of 1 test.");
    assertThat(project.calls()).hasSize(3).containsOnly("sandbox");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"dependsOnMethods = \"copies\"", "dependsOnGroups = \"scratch\"", "Order"})
  void aTestIsNotRepeatedWithoutTheTestOnWhichItDepends(String dependency) throws IOException {
    boolean isJupiter = dependency.equals("Order");
    SmallProject project = withOrders(isJupiter ? JUPITER : TESTNG);
    project.configureTests("", "");
    project.test(
        """
        %s public class OrdersTest {
          %s public void copies() throws Exception { new ProcessBuilder("true").start().waitFor(); Orders.name = "scratch"; }
          %s public void clears() throws Exception { Calls.log(Orders.name); Orders.clear(); }
        }
        """
            .formatted(
                isJupiter ? "@TestMethodOrder(MethodOrderer.OrderAnnotation.class)" : "",
                isJupiter ? "@Test @Order(1)" : "@Test(groups = \"scratch\")",
                isJupiter ? "@Test @Order(2)" : "@Test(" + dependency + ")"));

    assertThat(project.run("deep").passed())
        .contains("they depend on a test that is not repeated: OrdersTest#clears");
    project.run("check", "twins=true");
    assertThat(project.calls())
        .as("one call in each ordinary run")
        .containsExactly("scratch", "scratch");
    assertThat(countOrders(project)).isEqualTo(3);
  }
}
