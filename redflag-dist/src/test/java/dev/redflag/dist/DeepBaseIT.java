package dev.redflag.dist;

import static dev.redflag.dist.SmallProject.Framework.JUPITER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** That the base revision decides what a change has broken. */
@Tag("full")
@ParameterizedClass
@MethodSource("dev.redflag.dist.SmallProject#tools")
class DeepBaseIT {
  private final String tool;
  private SmallProject project;

  DeepBaseIT(String tool) {
    this.tool = tool;
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String tool) throws IOException {
    if (!tool.equals(SmallProject.MAVEN)) {
      GradlePluginIT.stopDaemon(tool);
    }
  }

  private void commit(String test, String... classes) throws IOException {
    project = new SmallProject(tool, JUPITER);
    project.database("create table account (balance int); insert into account values (0)");
    for (String each : classes) {
      project.main(each);
    }
    project.test(test);
    project.commit();
  }

  private Execution check() throws IOException {
    return project.run("check", "deep", "since=main");
  }

  @Test
  void aChangedConstantOrFactoryBreaksUnchangedMethods() throws IOException {
    String sql =
        "public class Sql { static final String BALANCE = \"select balance from account for update\"; }";
    String tables =
        "public class Tables { static <K, V> Map<K, V> create() { return new ConcurrentHashMap<>(); } }";
    commit(
        """
        class BankTest {
          @Test void deposits() throws Exception { Db.run("select 1"); new Bank().deposit(); }
          @Test void publishes() { Rates.publish("EUR"); }
        }
        """,
        sql,
        tables,
        """
        public class Bank {
          public void deposit() throws java.sql.SQLException {
            try (var c = java.sql.DriverManager.getConnection(Db.URL); var s = c.createStatement()) {
              c.setAutoCommit(false);
              var row = s.executeQuery(Sql.BALANCE);
              row.next();
              s.executeUpdate("update account set balance = " + (row.getInt(1) + 5));
              c.commit();
            }
          }
        }
        """,
        """
        public class Rates {
          private static final Map<String, Integer> RATES = Tables.create();
          public static void publish(String currency) { RATES.put(currency, 1); }
        }
        """);
    project.main(sql.replace(" for update", ""));
    project.main(tables.replace("ConcurrentHashMap", "LinkedHashMap"));

    assertThat(check().failed())
        .contains(
            "The change has 2 new entries.",
            "1. Harm shown: com.acme.Bank.deposit",
            "2. Proved race: com.acme.Rates.RATES",
            "cannot fail the run: com.acme.Tickets.last. Run");
  }

  @Test
  void aLostGuardFailsTheBuildAndIsNamed() throws IOException {
    String uplink =
        "public class Uplink { private int sent; public synchronized int send() { return ++sent; } }";
    String signer =
        """
        public class Signer {
          private final String prefix = String.valueOf(1);
          public String sign(String text) { StringBuilder out = new StringBuilder(); out.setLength(0); return out.append(prefix).append(text).toString(); }
        }
        """;
    commit(
        """
        class UplinkTest {
          @Test void counts() { Uplink uplink = new Uplink(); uplink.send(); Assertions.assertEquals(2, uplink.send()); }
          @Test void signs() { new Signer().sign("a"); }
        }
        """,
        uplink,
        signer);
    project.main(uplink.replace("synchronized ", ""));
    project.main(
        signer.replace(
            "public String sign(String text) { StringBuilder out = new StringBuilder();",
            "private final StringBuilder out = new StringBuilder(); public String sign(String text) {"));

    assertThat(check().failed())
        .contains(
            "The change has 2 new entries.",
            "Proved race: com.acme.Uplink.sent",
            "This change removes synchronized from Uplink.send.",
            "Fix: restore synchronized in Uplink.send.",
            "Proved race: com.acme.Signer.out",
            "Fix: make the StringBuilder a local variable of Signer.sign again.")
        .doesNotContain("Look for a concurrency bug", "No two threads shared");
  }

  @Test
  void eachLostGuardIsOneEntryThatFailsTheBuild() throws IOException {
    String stock =
        """
        public class Stock {
          private final Map<String, Integer> counts = new ConcurrentHashMap<>();
          private final Map<String, Integer> notes = new ConcurrentHashMap<>();
          private volatile boolean open;
          public void open() { open = true; }
          public boolean isOpen() { return open; }
          public void count(String item) { counts.merge(item, 1, Integer::sum); }
          public synchronized void note(String item) { if (!notes.containsKey(item)) { notes.put(item, item.length()); } }
        }
        """;
    String mode =
        "public class Mode { private static volatile int level; public static void setLevel(int value) { level = value; } }";
    String doors =
        """
        public class Doors {
          private final Object front = new Object();
          private final Object back = new Object();
          private int passed;
          public synchronized void enter() { synchronized (front) { synchronized (back) { passed++; } } }
          public synchronized void leave() { synchronized (back) { synchronized (front) { passed++; } } }
        }
        """;
    commit(
        """
        class StockTest {
          @Test void opens() { Stock stock = new Stock(); stock.open(); Assertions.assertTrue(stock.isOpen()); }
          @Test void counts() { new Stock().count("tea"); }
          @Test void notes() { new Stock().note("tea"); }
          @Test void switches() { Mode.setLevel(1); }
          @Test void passes() { Doors doors = new Doors(); doors.enter(); doors.leave(); }
        }
        """,
        stock,
        mode,
        doors);
    project.main(
        stock
            .replaceAll("volatile |synchronized ", "")
            .replace("counts = new ConcurrentHashMap", "counts = new HashMap"));
    project.main(mode.replace("volatile ", ""));
    project.main(doors.replace("synchronized void leave", "void leave"));

    assertThat(check().failed())
        .contains(
            "The change has 5 new entries.",
            "Proved race: com.acme.Stock.open",
            "Fix: restore volatile on Stock.open.",
            "Proved race: com.acme.Mode.level",
            "Fix: restore the ConcurrentHashMap in Stock.counts.",
            "Lost protection: com.acme.Stock.notes",
            "Fix: restore synchronized in Stock.note.",
            "Fix: restore synchronized in Doors.leave.")
        .doesNotContain("Suspected: ");
  }

  @Test
  void aClassThatWasNeverSafeGetsNoEntryAndOneThatWasIsSuspected() throws IOException {
    String mail =
        """
        public class Mail {
          private final List<String> receivers = new ArrayList<>();
          private String subject = "";
          public Mail to(String receiver) { receivers.add(receiver); return this; }
          public Mail about(String text) { subject = text; return this; }
          public String send() { return String.join(",", receivers) + subject; }
          public CompletableFuture<String> sendLater() { return CompletableFuture.supplyAsync(this::send); }
        }
        """;
    String routes =
        """
        public class Routes {
          private volatile Map<String, String> routes = Map.of();
          public synchronized void reload(Map<String, String> source) { routes = Map.copyOf(source); }
          public String find(String name) { return routes.get(name); }
        }
        """;
    commit(
        """
        class MailTest {
          @Test void sends() { new Mail().to("ann").about("Hi").send(); }
          @Test void reloads() { Routes routes = new Routes(); routes.reload(Map.of("home", "/")); routes.reload(Map.of("home", "/")); routes.find("home"); }
        }
        """,
        mail,
        routes);
    project.main(mail.replace("\",\"", "\";\""));
    project.main(
        routes
            .replace("public synchronized", "private boolean complete; public synchronized")
            .replace("(source); }", "(source); complete = true; }")
            .replace("return routes", "return !complete ? null : routes"));

    assertThat(check().passed())
        .contains("The change has 1 new entry.", "1. Suspected: com.acme.Routes.complete")
        .doesNotContain("com.acme.Mail.");
    project.run("check", "deep", "since=main", "failOnSuspected=true").failed();
  }

  @Test
  void aChangeIsFollowedIntoAnotherModuleOfASparseCheckout() throws IOException {
    String uplink =
        "public class Uplink { private int sent; public synchronized int send() { return ++sent; } }";
    String limits = "public class Limits { static final boolean COUNTS = false; }";
    String tables =
        "public class Tables { static <K, V> Map<K, V> create() { return new ConcurrentHashMap<>(); } }";
    String mail =
        "public class Mail { private String text = \"\"; public Mail add(String word) { text += word + ','; return this; } }";
    project = SmallProject.withModules(tool);
    for (String each : List.of(uplink, limits, tables, mail)) {
      project.main("core", each);
    }
    project.main(
        "app",
        """
        public class Rates {
          private static final Map<String, Integer> RATES = Tables.create();
          private static int lookups;
          private static int started;
          public static void publish(String currency) { started++; RATES.put(currency, 1); }
          public static void find() { if (Limits.COUNTS) { lookups++; } }
        }
        """);
    project.test(
        "app",
        """
        class RatesTest {
          @Test void publishes() { Rates.publish("EUR"); }
          @Test void finds() { Rates.find(); }
          @Test void sends() { new Uplink().send(); }
          @Test void writes() { new Mail().add("Hi"); }
        }
        """);
    project.main("android", "public class Screen {}");
    project.commit();
    project.paste("git sparse-checkout set core app").passed();
    assertThat(project.sample.file("android")).doesNotExist();
    project.main("core", uplink.replace("synchronized ", ""));
    project.main("core", limits.replace("false", "true"));
    project.main("core", tables.replace("ConcurrentHashMap", "LinkedHashMap"));
    project.main("core", mail.replace(',', ';'));

    assertThat(check().failed())
        .contains(
            "The change has 3 new entries.",
            "Proved race: com.acme.Uplink.sent",
            "Fix: restore synchronized in Uplink.send.",
            "Proved race: com.acme.Rates.RATES",
            "Proved race: com.acme.Rates.lookups",
            "cannot fail the run: com.acme.Rates.started")
        .doesNotContain("com.acme.Mail.text", "Screen");
  }

  @Test
  void anOlderRaceOfTheOrdinaryRunFollowsWithAMark() throws IOException {
    commit(
        """
        class PumpTest {
          @Test void turns() throws InterruptedException { Thread other = new Thread(Tickets::next); other.start(); Tickets.next(); other.join(); }
        }
        """,
        "public class Labels { public static String of(int n) { return \"#\" + n; } }");
    project.main(
        """
        public class Labels {
          private static final Map<Integer, String> MADE = new HashMap<>();
          public static String of(int n) { return MADE.computeIfAbsent(n, key -> "#" + key); }
        }
        """);

    assertThat(check().failed())
        .containsSubsequence(
            "The change has 1 new entry, and the ordinary run has 1 older one. No two threads shared 1 changed class: com.acme.Labels.",
            "1. Likely candidate: com.acme.Labels.MADE",
            "2. Proved race: com.acme.Tickets.last",
            "Older than this change");
  }
}
