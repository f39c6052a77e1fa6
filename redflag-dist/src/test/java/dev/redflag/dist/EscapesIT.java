package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The indirect ways to the user's data that the guard must close, and those that it must not. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class EscapesIT {
  private static final String RACE = "Proved race: com.acme.Tickets.last";
  private static final String NETTY = "4.2.18.Final";

  private final SmallProject project;

  EscapesIT(String tool) throws IOException {
    project = new SmallProject(tool, JUPITER);
    project.test("class PlainTest { @Test void adds() { Sums.twice(1); } }");
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    GuardIT.stopDaemon(tool);
  }

  private void useProperty(String name, String value) throws IOException {
    project.configureTests(
        "<argLine>'-D%s=%s'</argLine>".formatted(name, value),
        "systemProperty '%s', '%s'".formatted(name, value));
  }

  private String read(String directory) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(project.sample.file(directory))) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        text.append(Files.readString(file));
      }
    }
    return text.toString();
  }

  @Test
  void aFixtureThatSavesAndRestoresFilesLosesNone() throws IOException {
    project.test(
        """
        class Fixture implements org.junit.jupiter.api.extension.BeforeAllCallback {
          static final Path CONFIG = Path.of("config");
          static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"), "saved" + CONFIG.toAbsolutePath().hashCode());
          static final CopyOption OVER = StandardCopyOption.REPLACE_EXISTING;
          static boolean hasRun;
          @Override public void beforeAll(org.junit.jupiter.api.extension.ExtensionContext context) throws IOException {
            if (hasRun) return;
            hasRun = true;
            Files.copy(CONFIG.resolve("copied"), Path.of("OUTPUT/saved"), OVER);
            Files.move(CONFIG.resolve("moved"), TEMPORARY, OVER);
            String kept = Files.readString(CONFIG.resolve("kept"));
            for (String name : List.of("copied", "moved", "kept")) Files.writeString(CONFIG.resolve(name), "test");
            context.getRoot().getStore(org.junit.jupiter.api.extension.ExtensionContext.Namespace.GLOBAL).put("restore", (AutoCloseable) () -> {
              Files.move(Path.of("OUTPUT/saved"), CONFIG.resolve("copied"), OVER);
              Files.move(TEMPORARY, CONFIG.resolve("moved"), OVER);
              Files.writeString(CONFIG.resolve("kept"), kept);
            });
          }
        }
        """
            .replace("OUTPUT", project.output()));
    for (String name : List.of("A", "B", "C")) {
      project.test(
          """
          @org.junit.jupiter.api.extension.ExtendWith(Fixture.class) class %sTest {
            @Test void adds() throws Exception { Thread other = new Thread(() -> Sums.twice(1)); other.start(); Sums.twice(2); other.join(); }
          }
          """
              .formatted(name));
    }
    for (String name : List.of("copied", "kept", "moved")) {
      project.sample.write("config/" + name, name + ';');
    }

    assertThat(project.run("check", "explore=true", "twins=true").log()).contains("Not repeated: ");
    assertThat(read("config")).isEqualTo("copied;kept;moved;");
  }

  @Test
  void noLoggerRotatesOrExtendsTheLogsOfTheUser() throws IOException {
    project.depend(
        "org.apache.logging.log4j:log4j-core:2.26.1", "ch.qos.logback:logback-classic:1.5.18");
    project.sample.write(
        "src/main/resources/log4j2.xml",
        """
        <Configuration><Appenders><RollingFile name="file" fileName="logs/a.log" filePattern="logs/a-%i.log">
          <PatternLayout pattern="%m;"/><OnStartupTriggeringPolicy/><DefaultRolloverStrategy max="2"/></RollingFile></Appenders>
          <Loggers><Root level="info"><AppenderRef ref="file"/></Root></Loggers></Configuration>
        """);
    project.sample.write(
        "src/main/resources/logback.xml",
        """
        <configuration><appender name="file" class="ch.qos.logback.core.FileAppender"><file>logs/b.log</file>
          <encoder><pattern>%m;</pattern></encoder></appender><root level="info"><appender-ref ref="file"/></root></configuration>
        """);
    project.test(
        """
        class LogsTest { @Test void logs() throws IOException {
          org.apache.logging.log4j.LogManager.getLogger().info("log4j");
          org.slf4j.LoggerFactory.getLogger("b").info("logback");
          new java.util.logging.FileHandler("logs/c%g.log", 0, 2, false).close();
          Tickets.next();
        } }
        """);
    for (String name : List.of("a", "b", "c0")) {
      project.sample.write("logs/" + name + ".log", name + ';');
    }

    assertThat(project.run("check", "baseline", "twins=true", "stableRuns=2").passed())
        .contains("twins finished 2 of 2 tests")
        .doesNotContain("Not repeated");
    assertThat(read("logs")).startsWith("a;log4j;b;logback;").endsWith("c0;");
  }

  @Test
  void aStatementOfANativeDatabaseReachesNoFileOfTheUser() throws IOException {
    project.depend("org.xerial:sqlite-jdbc:3.55.0.0", "org.duckdb:duckdb_jdbc:2.0.0.1");
    project.test(
        """
        import java.sql.*;
        class SqlTest {
          static void run(String name, String url, String... sql) throws Exception {
            try (var c = DriverManager.getConnection(url); var s = c.createStatement()) { for (String each : sql) s.execute(each); }
            Calls.log(name);
          }
          @Test void attaches() throws Exception { run("attach", "jdbc:sqlite::memory:", "attach 'data/a.db' as a", "create table if not exists a.t (n)"); }
          @Test void computesAName() throws Exception { run("computed", "jdbc:sqlite::memory:", "attach 'data/' || 'a.db' as a"); }
          @Test void copies() throws Exception { run("copy", "jdbc:duckdb:", "copy (select 1) to 'data/out.csv'"); }
          @Test void staysInTheBuild() throws Exception {
            Tickets.next();
            run("own", "jdbc:sqlite::memory:", "attach 'OUTPUT/own.db' as a", "pragma busy_timeout = 60000", "create table if not exists a.t (n)", "insert into a.t values ('a row')");
          }
        }
        """
            .replace("OUTPUT", project.output()));
    project.sample.write("data/a.db", "");
    project.sample.write("data/out.csv", "");

    assertThat(project.run("deep", "rows=false").failed())
        .contains(RACE, "a.db, out.csv", "allowedNative=org.sqlite.core");
    assertThat(project.calls()).containsOnlyOnce("attach", "computed", "copy");
    assertThat(
            new String(
                Files.readAllBytes(project.sample.file(project.output() + "/own.db")),
                StandardCharsets.ISO_8859_1))
        .containsOnlyOnce("a row");
  }

  @Test
  void anAttributeIsAnEffectButAShutdownHookCostsNoTestAndALateSecretIsHidden() throws IOException {
    project.test(
        """
        import java.nio.file.attribute.*;
        class FileTest {
          @Test void labels() throws Exception { Files.getFileAttributeView(Path.of("ledger.csv"), UserDefinedFileAttributeView.class).write("label", java.nio.ByteBuffer.allocate(1)); Calls.log("label"); }
          @Test void hides() throws Exception { Files.setAttribute(Path.of("ledger.csv"), "dos:hidden", true); Calls.log("hide"); }
          @Test void hooks() {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> { try { Files.writeString(Path.of("ledger.csv"), "x", StandardOpenOption.APPEND); } catch (IOException e) { } }));
            System.setProperty("late.token", "MADE-" + "UP-4711");
            System.out.println("It is " + System.clearProperty("late.token"));
          }
          @Test void counts() { Tickets.next(); }
        }
        """);
    project.sample.write("ledger.csv", "");

    assertThat(project.run("deep", "explore=false").failed())
        .contains(RACE, "5 tests, of which 3 may be repeated", "Twins finished 3 of 3");
    assertThat(project.calls()).containsOnlyOnce("label", "hide");
    assertThat(project.sample.read("ledger.csv")).isEqualTo("x");
    try (Stream<Path> logs =
        Files.find(
            project.sample.file(project.output()),
            9,
            (file, attributes) -> file.endsWith("repetitions.log"))) {
      assertThat(logs.findFirst().orElseThrow())
          .content()
          .contains("It is ${late.token}")
          .doesNotContain("MADE-UP");
    }
  }

  @Test
  void aWriteThatReachesItsFileLaterIsAnEffect() throws IOException {
    useProperty("java.util.prefs.userRoot", "home");
    project.test(
        """
        import java.nio.channels.FileChannel;
        class LateTest {
          static class Ledger { static final Writer OUT; static { try { OUT = new BufferedWriter(new FileWriter("ledger.csv", true)); } catch (IOException e) { throw new UncheckedIOException(e); } } }
          @Test void prefers() { var node = java.util.prefs.Preferences.userRoot().node("shop"); node.putInt("invoice", node.getInt("invoice", 0) + 1); }
          @Test void maps() throws IOException {
            try (var file = FileChannel.open(Path.of("counter"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
              var mapped = file.map(FileChannel.MapMode.READ_WRITE, 0, 1);
              mapped.put(0, (byte) (mapped.get(0) + 1));
            }
          }
          @Test void buffers() throws IOException { Ledger.OUT.append("a").flush(); }
          @Test void buffersAgain() throws IOException { Ledger.OUT.append("a").flush(); }
          @Test void buffersOnceMore() throws IOException { Ledger.OUT.append("a").flush(); }
        }
        """);
    project.sample.write("counter", "0");
    project.sample.write("ledger.csv", "");
    project.sample.write(
        "home/.java/.userPrefs/shop/prefs.xml",
        """
        <?xml version="1.0" encoding="UTF-8"?><!DOCTYPE map SYSTEM "http://java.sun.com/dtd/preferences.dtd">
        <map MAP_XML_VERSION="1.0"><entry key="invoice" value="100"/></map>
        """);

    assertThat(project.run("check", "twins=true").passed())
        .contains("5 tests change")
        .doesNotContain("PlainTest#");
    assertThat(read("home") + read("counter") + read("ledger.csv"))
        .contains("value=\"101\"")
        .endsWith("1aaa");
  }

  private static HttpServer serverThatCounts(AtomicInteger requests) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  @Test
  void aServerInAnotherProcessNeedsConsentEvenIfATestOfTheBuildStartsIt() throws IOException {
    project.test(
        """
        import java.net.*;
        public class Server { public static void main(String[] port) throws IOException {
          try (var server = new ServerSocket(Integer.parseInt(port[0]), 9, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(120_000);
            System.out.println("ready");
            while (true) try (var client = server.accept()) {
              if (client.getInputStream().read() == 'q') return;
              Calls.log("request");
            }
          }
        } }
        """);
    project.test(
        """
        import java.net.*;
        @TestMethodOrder(MethodOrderer.MethodName.class) class ServerTest {
          static int port() throws IOException { return Integer.parseInt(Files.readString(Path.of("port"))); }
          @Test void a() throws Exception {
            try (var free = new ServerSocket(0)) { Files.writeString(Path.of("port"), "" + free.getLocalPort()); }
            String classes = Path.of(Server.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
            new ProcessBuilder("setsid", System.getProperty("java.home") + "/bin/java", "-cp", classes, "com.acme.Server", "" + port()).start().getInputStream().read();
          }
          @Test void b() throws IOException {
            try (var client = new Socket(InetAddress.getLoopbackAddress(), port())) { client.getOutputStream().write('x'); client.getInputStream().read(); }
          }
        }
        """);

    String log = project.run("check", "twins=true").passed();

    int port = Integer.parseInt(project.sample.read("port"));
    try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
      client.getOutputStream().write('q');
    }
    assertThat(log).contains("allowedHosts=localhost:" + port);
    assertThat(project.calls()).containsExactly("request");
  }

  @Test
  void noTransportReachesASocketOfAnotherProcess() throws IOException {
    String classifier =
        System.getProperty("os.arch").equals("aarch64") ? "linux-aarch_64" : "linux-x86_64";
    project.depend("io.netty:netty-transport-native-epoll:" + NETTY + ':' + classifier);
    Path file = Files.createTempDirectory(Distribution.SCRATCH, "").resolve("socket");
    project.test(
        """
        import io.netty.channel.*;
        import io.netty.channel.epoll.*;
        import java.net.*;
        class SocketsTest {
          static void connect(Class<? extends Channel> type, SocketAddress address) throws Exception {
            var group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
            try { new io.netty.bootstrap.Bootstrap().group(group).channel(type).handler(new ChannelInboundHandlerAdapter()).connect(address).sync().channel().close().sync(); }
            finally { group.shutdownGracefully(0, 1, TimeUnit.MINUTES); }
          }
          @Test void ofTheJdk() throws IOException { java.nio.channels.SocketChannel.open(UnixDomainSocketAddress.of("FILE")).close(); }
          @Test void ofNetty() throws Exception { connect(EpollDomainSocketChannel.class, new io.netty.channel.unix.DomainSocketAddress("FILE")); }
          @Test void itsOwn() throws Exception {
            Tickets.next();
            var group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
            try {
              Channel server = new io.netty.bootstrap.ServerBootstrap().group(group).channel(EpollServerSocketChannel.class).childHandler(new ChannelInboundHandlerAdapter()).bind(InetAddress.getLoopbackAddress(), 0).sync().channel();
              connect(EpollSocketChannel.class, server.localAddress());
            } finally { group.shutdownGracefully(0, 1, TimeUnit.MINUTES); }
          }
        }
        """
            .replace("FILE", file.toString()));
    int connections = 0;
    try (ServerSocketChannel daemon = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      daemon.bind(UnixDomainSocketAddress.of(file)).configureBlocking(false);

      assertThat(project.run("deep").failed())
          .contains(RACE, "Not repeated: SocketsTest#ofNetty, SocketsTest#ofTheJdk.");
      for (SocketChannel client = daemon.accept(); client != null; client = daemon.accept()) {
        client.close();
        connections++;
      }
    }
    assertThat(connections).isEqualTo(2);
  }

  @Test
  void unknownNativeCodeRunsOnceUnlessItIsNamed() throws IOException {
    project.depend("net.java.dev.jna:jna:5.19.1");
    project.test(
        """
        class NativeTest {
          public interface C extends com.sun.jna.Library { int system(String command); }
          @Test void throughJna() { com.sun.jna.Native.load("c", C.class).system("echo jna >> calls.log"); }
          @Test void throughALibrary() throws Exception {
            Path copy = Files.copy(Path.of(System.getProperty("java.home"), "lib/libjimage.so"), Files.createTempDirectory("jni").resolve("libown.so"));
            System.load(copy.toString());
            Calls.log("jni");
          }
          @Test void throughTheLinker() throws Exception {
            Assumptions.assumeTrue(Runtime.version().feature() >= 22);
            // These sources are compiled for a JDK without that API.
            Class<?> linker = Class.forName("java.lang.foreign.Linker");
            Object lookup = linker.getMethod("defaultLookup").invoke(linker.getMethod("nativeLinker").invoke(null));
            Class.forName("java.lang.foreign.SymbolLookup").getMethod("find", String.class).invoke(lookup, "unlink");
            Calls.log("linker");
          }
        }
        """);

    List<String> ways =
        project.javaVersion() >= 22 ? List.of("jna", "jni", "linker") : List.of("jna", "jni");
    assertThat(project.run("check", "twins=true").passed())
        .contains(ways.size() + " tests run native code through com.acme.NativeTest");
    assertThat(project.calls()).containsExactlyInAnyOrderElementsOf(ways);

    assertThat(project.run("check", "twins=true", "allowedNative=com.acme").passed())
        .contains("%1$d of %1$d tests ran as twins".formatted(ways.size() + 1));
  }

  @Test
  void commonLibrariesAndATestsOwnServersNeedNoOption() throws IOException {
    AtomicInteger requests = new AtomicInteger();
    HttpServer elsewhere = serverThatCounts(requests);
    project.depend(
        "net.java.dev.jna:jna:5.19.1",
        "org.liquibase:liquibase-core:4.33.0",
        "org.testcontainers:testcontainers:2.0.5",
        "com.fasterxml.jackson.core:jackson-databind:2.20.0",
        "com.github.luben:zstd-jni:1.6.0-1",
        "org.xerial.snappy:snappy-java:1.1.10.12",
        "at.yawk.lz4:lz4-java:1.14.1");
    useProperty("jna.tmpdir", "cache");
    Files.createDirectory(project.sample.file("cache"));
    project.sample.write(
        "src/test/resources/changes.sql",
        "--liquibase formatted sql\n--changeset a:1\ncreate table t (n int);\n");
    project.test(
        """
        import com.github.dockerjava.api.command.InspectContainerResponse;
        import java.net.*;
        import java.nio.channels.*;
        class LibrariesTest {
          public interface C extends com.sun.jna.Library { int getpid(); }
          @BeforeEach void race() { Tickets.next(); }
          @Test void jna() { com.sun.jna.Native.load("c", C.class).getpid(); }
          @Test void compression() throws IOException {
            com.github.luben.zstd.Zstd.compress(org.xerial.snappy.Snappy.compress("text"));
            net.jpountz.lz4.LZ4Factory.nativeInstance().fastCompressor().compress(new byte[9]);
          }
          @BeforeAll static void migrate() throws Exception {
            System.setProperty("liquibase.analytics.enabled", "true");
            System.setProperty("liquibase.analytics.devOverride", "true");
            System.setProperty("liquibase.analytics.configEndpointUrl", "http://localhost:PORT/");
            try (var c = java.sql.DriverManager.getConnection("jdbc:h2:mem:")) {
              new liquibase.Liquibase("changes.sql", new liquibase.resource.ClassLoaderResourceAccessor(), new liquibase.database.jvm.JdbcConnection(c)).update("");
            }
          }
          /** No Docker runs here, so the container is only its description. */
          static void use(String labels) throws IOException {
            InspectContainerResponse info = new com.fasterxml.jackson.databind.ObjectMapper().readValue(
                "{'Id': '1', 'Config': {'Labels': {%s}}, 'NetworkSettings': {'Ports': {'80/tcp': [{'HostPort': 'PORT'}]}}}".formatted(labels).replace('\\'', '"'), InspectContainerResponse.class);
            var container = new org.testcontainers.containers.ContainerState() {
              public List<Integer> getExposedPorts() { return List.of(80); }
              public InspectContainerResponse getContainerInfo() { return info; }
            };
            new Socket(InetAddress.getLoopbackAddress(), container.getMappedPort(80)).close();
          }
          @Test void container() throws IOException { use(""); }
          @Test void reusedContainer() throws IOException { use("'org.testcontainers.hash': '1'"); }
          @Test void servers() throws Exception {
            Path file = Files.createTempDirectory("own").resolve("socket");
            try (var stream = AsynchronousServerSocketChannel.open().bind(null); var datagrams = new DatagramSocket(); var local = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(file))) {
              new Socket(InetAddress.getLoopbackAddress(), ((InetSocketAddress) stream.getLocalAddress()).getPort()).close();
              datagrams.send(new DatagramPacket(new byte[1], 1, InetAddress.getLoopbackAddress(), datagrams.getLocalPort()));
              SocketChannel.open(local.getLocalAddress()).close();
            }
          }
          @Test void closedPort() throws IOException {
            try (var unheard = new Socket()) {
              unheard.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
              Assertions.assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), unheard.getLocalPort()));
            }
          }
          @Test void temporaryFile() throws IOException { Files.delete(Files.createTempFile(Path.of("cache"), "own", ".bin")); }
        }
        """
            .replace("PORT", Integer.toString(elsewhere.getAddress().getPort())));
    try {
      project.run("check", "skip=true").passed();
      int ofPlainRun = requests.getAndSet(0);

      assertThat(project.run("deep", "rows=false").failed())
          .contains(
              RACE, "Twins finished 7 of 7 tests", "Not repeated: LibrariesTest#reusedContainer.");
      assertThat(requests).hasPositiveValue().hasValue(ofPlainRun);
    } finally {
      elsewhere.stop(0);
    }
  }

  @Test
  void theOutputsOfTheOrdinaryRunStayAndItsPrintedCommandWorks() throws IOException {
    project.test(
        """
        class OutputsTest {
          static void add(String directory) throws IOException {
            Path made = Files.createDirectories(Path.of(directory));
            Files.writeString(made.resolve("contract"), "entry;", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            Files.writeString(made.resolve("result-" + UUID.randomUUID()), "result;");
          }
          @Test void writes() throws IOException { Tickets.next(); add("OUTPUT/pacts"); add("allure-results"); }
        }
        """
            .replace("OUTPUT", project.output()));

    String log = project.run("deep").failed();

    assertThat(read(project.output() + "/pacts") + read("allure-results"))
        .isEqualTo("entry;result;".repeat(2));
    assertThat(project.paste(SmallProject.repeatsIn(log).get(0)).failed())
        .contains("Variable: com.acme.Tickets.last");
  }
}
