package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The goal {@code deep} in real builds. */
@Tag("full")
class DeepBuildIT {
  private static final String NO_EXPLORATION = "-Dredflag.explore=false";

  @Test
  void itNeedsNoEditOfThePomAndItsCommandsRepeatEachBug() throws Exception {
    Sample lockers = Sample.copy("lockers");

    String log = Maven.run(lockers, Maven.PLUGIN + ":deep", NO_EXPLORATION).failed();

    assertThat(log)
        .containsSubsequence(
            "A repetition changes only what this build has created",
            "1. Harm shown: com.acme.Lockers.rent on the table rental",
            "2. Proved race: com.acme.Prices.FORMAT",
            "Redflag: 2 findings in 1 JVM");
    assertThat(lockers.namedTests(Maven.REPORT)).containsExactly("com.acme.PricesTest#showsAPrice");
    assertThat(lockers.failedTests()).isEmpty();
    String printed = log.split("Repeat: mvn ", -1)[2].lines().findFirst().orElseThrow();
    assertThat(Maven.run(lockers, printed.replace("'", "").split(" ", -1)).failed())
        .contains("1 of 1 test ran as twins", "Shared through: com.acme.Prices.FORMAT");
    assertThat(log).contains("redflag/deep/index.html".replace('/', File.separatorChar));
    assertThat(lockers.read("target/redflag/deep/index.html")).contains("Lockers.rent");
    assertThat(lockers.read("target/redflag/deep/answer.txt")).contains("1. Harm shown", printed);
  }

  @Test
  void oneBaselineAcceptsTheResultsOfAllSteps() throws Exception {
    Sample lockers = Maven.withPlugin("lockers");

    Maven.run(lockers, "redflag:deep", "redflag:baseline", NO_EXPLORATION).passed();

    assertThat(lockers.read("redflag-baseline.txt"))
        .contains("Rows com.acme.Lockers.rent", "Object com.acme.Prices.FORMAT");
    assertThat(Maven.run(lockers, "verify", "redflag:deep", NO_EXPLORATION).passed())
        .contains("Redflag: 0 findings in");
  }

  @Test
  void theModulesOfABuildGetOneAnswer() throws Exception {
    Sample shop = Maven.withPlugin("shop");

    String log = Maven.run(shop, "redflag:deep", "-Dredflag.total=30s").failed();

    assertThat(log)
        .containsOnlyOnce("1. Proved race: com.acme.Cart.total")
        .containsOnlyOnce("Inside dependencies, ")
        .doesNotContain("  2. Proved", " SKIPPED");
    assertThat(shop.namedTests(Maven.REPORT)).contains("com.acme.app.CartTest#addsConcurrently");
  }

  @Test
  void aMistypedExclusionRepeatsNothing() throws Exception {
    Sample lockers = Maven.withPlugin("lockers");

    assertThat(Maven.run(lockers, "redflag:deep", "-Dredflag.notRepeated=PricesTset").failed())
        .contains("'PricesTset'", "Nothing was repeated", "could not check")
        .doesNotContain("step 3 of 5", "step 4 of 5");
  }

  @Test
  void anExclusionForAModuleThatIsLeftOutNeedsItsCompiledTests() throws Exception {
    Sample shop = Maven.withPlugin("shop");
    String[] deep = {
      "redflag:deep", "-pl", "core", "-Dredflag.notRepeated=CartTest", NO_EXPLORATION
    };

    assertThat(Maven.run(shop, deep).failed())
        .contains("'CartTest'", "Nothing was repeated")
        .doesNotContain("step 4 of 5");

    Maven.run(shop, "test-compile").passed();
    assertThat(Maven.run(shop, deep).passed())
        .contains("step 4 of 5")
        .doesNotContain("Nothing was repeated");
  }

  @Test
  void anExclusionMayNameATestThatIsNotSelected() throws Exception {
    Sample lockers = Maven.withPlugin("lockers");

    assertThat(
            Maven.run(
                    lockers,
                    "redflag:deep",
                    "-Dtest=PricesTest",
                    "-Dredflag.notRepeated=LockersTest")
                .failed())
        .contains("1. Proved race: com.acme.Prices.FORMAT");
  }

  @Test
  void withoutThePluginInThePomAnEarlierPhaseGetsAdviceThatWorks() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.sample.write(
        "pom.xml",
        project
            .sample
            .read("pom.xml")
            .replaceFirst(
                "(?s)<plugin>.*</plugin>",
                "<plugin><artifactId>maven-failsafe-plugin</artifactId><executions><execution><goals><goal>integration-test</goal></goals></execution></executions></plugin>"));
    project.test("class TicketsIT { @Test void counts() { Tickets.next(); } }");
    String log = project.run("verify", Maven.PLUGIN + ":deep").failed();
    String advice =
        log.split("or run: ", 2)[1].lines().findFirst().orElseThrow().replace(" -> [Help 1]", "");
    assertThat(project.paste(advice).failed()).contains("1. Proved race: com.acme.Tickets.last");
  }

  @Test
  void testsThatTheCommandLineReachesTwiceAreRepeatedOnce() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.configure(
        "<plugin><artifactId>maven-failsafe-plugin</artifactId><executions><execution><goals><goal>integration-test</goal></goals></execution></executions></plugin>",
        "");
    project.test("class SumsTest { @Test void adds() { Sums.twice(1); } }");
    project.test("class TicketsIT { @Test void counts() { Tickets.next(); } }");

    assertThat(Maven.run(project.sample, "integration-test", "verify", "redflag:deep").failed())
        .containsOnlyOnce("Running com.acme.TicketsIT")
        .contains("Twins finished 2 of 2 tests.")
        .containsOnlyOnce("1. Proved race: com.acme.Tickets.last");
  }

  @Test
  void theCommandRunsABuildOnceAndItsRepeatOnlyTests() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.test("class TicketsTest { @Test void counts() { Tickets.next(); } }");
    String log =
        project.paste("redflag deep -- " + String.join(" ", Maven.command("package"))).failed();
    assertThat(log)
        .containsOnlyOnce("Building jar")
        .contains("1. Proved race: com.acme.Tickets.last");
    assertThat(project.sample.read("redflag-report/repetitions.log")).doesNotContain("BUILD");
    Execution repeated = project.paste(SmallProject.repeatsIn(log).get(0));
    assertThat(repeated.endedWith(66)).contains("a data race was found");
    assertThat(repeated.log()).doesNotContain("Building jar");
  }

  @Test
  void aTestThatHangsInADeadlockDoesNotHangTheBuild() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.main(
        """
        public class Accounts {
          private static final Phaser BOTH = new Phaser(2);
          public static void move(Object from, Object to) { synchronized (from) { BOTH.arriveAndAwaitAdvance(); synchronized (to) { to.notifyAll(); } } }
        }""");
    project.test(
        "class AccountsTest { @Test void moves() { Object a = new Object(), b = new Object(); new Thread(() -> Accounts.move(a, b)).start(); Accounts.move(b, a); } }");
    assertThat(Maven.run(project.sample, Maven.PLUGIN + ":deep").failed())
        .contains("ending this JVM", "1. Harm shown: ", "com.acme.Accounts.move");
  }

  @Test
  void anOldSurefireWithAJvmPerClassStartsNoneAfterTheDeadline() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUNIT4);
    project.configure(
        "<plugin><artifactId>maven-surefire-plugin</artifactId><version>2.22.2</version><configuration><reuseForks>false</reuseForks></configuration></plugin>",
        "");
    for (int i = 0; i < 4; i++) {
      // The set-up alone takes longer than the total time, however fast the machine is.
      project.test(
          "public class Sums%dTest { @BeforeClass public static void start() throws Exception { Calls.log(\"start\"); Thread.sleep(2_000); } @Test public void adds() { Sums.twice(1); } }"
              .formatted(i));
    }
    assertThat(project.run("deep", "total=2s").failed())
        .contains(
            "No repetition finished in the time of the option total. Try total=",
            "did not reach 4 of 4 tests")
        .doesNotContain("VM crash");
    assertThat(project.calls()).hasSize(4);
  }

  @Test
  void guessesAndUnprovenErrorsAreOnlySuspected() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.main(
        """
        public class Notes {
          final Map<String, List<String>> byTopic = new ConcurrentHashMap<>();
          boolean isUsed;
          public void add(String topic) { byTopic.computeIfAbsent(topic, key -> new ArrayList<>()).add(topic); }
          public void open() { isUsed = !isUsed; }
        }
        """);
    project.main(
        """
        public class Visits {
          static final Map<String, Integer> COUNTS = new ConcurrentHashMap<>();
          public static void record(String page) { Integer before = COUNTS.get(page); COUNTS.put(page, before == null ? 1 : before + 1); }
        }
        """);

    project.main(
        """
        public class Audit {
          final List<Integer> overdrawn = new ArrayList<>();
          public synchronized void run() { overdrawn.add(1); }
          public boolean passed() { return overdrawn.isEmpty(); }
        }
        """);
    project.test(
        """
        class ShopTest {

          @Test void adds() { Notes notes = new Notes(); notes.add("tea"); notes.open(); }
          @Test void counts() { Visits.record("home"); }
          @Test void audits() { Audit audit = new Audit(); audit.run(); audit.passed(); }
        }
        """);

    String log = project.run("deep").passed();
    assertThat(log)
        .contains(
            "Suspected: com.acme.Visits.COUNTS",
            "No run has shown the harm of this atomicity violation.")
        .containsOnlyOnce("Suspected: com.acme.Notes")
        .containsOnlyOnce(
            "set the option threadSafe=com.acme.Notes, and this becomes a proved race")
        .doesNotContain("Proved race", "Suspected: com.acme.Audit");
    for (String repeat : SmallProject.repeatsIn(log)) {
      if (!repeat.contains(":scan")) {
        assertThat(project.paste(repeat).log())
            .containsPattern("WARNING: (DATA RACE|ATOMICITY VIOLATION)");
      }
    }
    assertThat(project.sample.read("target/redflag/deep/index.html"))
        .containsSubsequence(
            "This run passes", "<b>Suspected:</b>", "Repeat: <code", ">Not checked</h2>");
  }

  @Test
  void noCommandShowsAValueThatCouldBeASecret() throws Exception {
    SmallProject project = new SmallProject(SmallProject.MAVEN, SmallProject.Framework.JUPITER);
    project.test("class TicketsTest { @Test void counts() { Tickets.next(); } }");
    String secret = "-Ddb.url=jdbc:oracle:thin:scott/MADE-UP@db";

    String ofPlugin = project.run("deep", secret).failed();
    String ofCommand =
        project
            .paste("redflag deep -- " + String.join(" ", Maven.command("test", secret)))
            .failed();

    assertThat(ofPlugin + ofCommand).doesNotContain("MADE-UP");
    for (String report : List.of("target/redflag/deep", "redflag-report")) {
      assertThat(project.sample.read(report + "/index.html"))
          .contains("ARG_DB_URL")
          .doesNotContain("MADE-UP");
    }
    String repeat = SmallProject.repeatsIn(ofCommand).get(0);
    assertThat(project.paste(repeat).failed()).contains("ARG_DB_URL: supply this value");
    assertThat(project.paste("ARG_DB_URL=x; " + repeat).endedWith(66))
        .contains("a data race was found");
  }
}
