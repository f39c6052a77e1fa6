package dev.redflag.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The Gradle plugin in real builds, with each Gradle that {@code redflag.gradles} names. */
@Tag("full")
@ParameterizedClass
@MethodSource("gradles")
class GradlePluginIT {
  private static final String REPORT = "build/reports/redflag/redflag.json";
  private static final String RACES = "com.acme.CounterTest#races";

  /** Each test JVM has its own daemons, so that it does not stop those of another. */
  static final Map<String, String> ENVIRONMENT =
      Map.of(
          "GRADLE_USER_HOME",
          Path.of("target/gradle-home").toAbsolutePath().toString(),
          "GRADLE_OPTS",
          "\"-Dorg.gradle.daemon.registry.base=" + Distribution.SCRATCH.resolve("daemons") + '"');

  private final String gradle;

  GradlePluginIT(String gradle) {
    this.gradle = gradle;
  }

  static List<String> gradles() {
    return List.of(System.getProperty("redflag.gradles", "gradle").split(File.pathSeparator, -1));
  }

  @AfterParameterizedClassInvocation
  static void stopDaemon(String gradle) throws IOException {
    Execution.of(Distribution.SCRATCH, ENVIRONMENT, List.of(gradle, "--stop")).passed();
  }

  /** Copies a sample, and adds the blocks of the getting-started page. */
  static Sample withPlugin(String name) throws IOException {
    Sample sample = Sample.copy(name);
    String settings = Manual.block("docs/getting-started.md", "groovy", "pluginManagement");
    String repository =
        "maven { url = uri('" + Distribution.HOME.resolve("repository").toUri() + "') }";
    sample.replace(
        "settings.gradle",
        "// REDFLAG",
        settings.replace("mavenLocal()", repository)
            + "buildCache { local { directory = file('../cache') } }");
    String plugins = Manual.block("docs/getting-started.md", "groovy", "id 'dev.redflag'");
    sample.replace(
        "build.gradle",
        "// REDFLAG",
        plugins.lines().filter(line -> line.contains("dev.redflag")).findFirst().orElseThrow());
    return sample;
  }

  private List<String> command(String... arguments) {
    return commandOf(gradle, arguments);
  }

  static List<String> commandOf(String gradle, String... arguments) {
    List<String> command =
        new ArrayList<>(List.of(gradle, "--console=plain", "--warning-mode=fail"));
    command.add("-Dorg.gradle.jvmargs=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx768m");
    command.addAll(List.of(arguments));
    return command;
  }

  private Execution run(Sample sample, String... arguments) throws IOException {
    return Execution.of(sample.directory(), ENVIRONMENT, command(arguments));
  }

  @Test
  @Tag("gate")
  void twinsFindARaceThatTheOrdinaryRunPasses() throws Exception {
    Sample sample = withPlugin("junit5");
    Distribution.delete(sample.file("src"));
    sample.write(
        "src/main/java/com/acme/Prices.java",
        Manual.block("docs/getting-started.md", "java", "class Prices {"));
    sample.write(
        "src/test/java/com/acme/PricesTest.java",
        "package com.acme; class PricesTest { @org.junit.jupiter.api.Test void shows() { Prices.show(3); } }");
    run(sample, "check").passed();

    String log = run(sample, "check", "-Predflag.twins").failed();
    assertThat(log).contains("Shared through: com.acme.Prices.FORMAT", "1 of 1 test ran as twins");
    assertThat(sample.failedTests()).isEmpty();

    String printed = log.split("fail on new ones: gradle ", 2)[1].lines().findFirst().orElseThrow();
    run(sample, (printed + " -Predflag.stableRuns=0").split(" ", -1)).passed();
    assertThat(sample.read("redflag-baseline.txt")).contains("Object com.acme.Prices.FORMAT");
  }

  @Test
  void aRehearsalFindsARaceOnRowsThatABaselineAccepts() throws Exception {
    Sample sample = withPlugin("lockers");
    assertThat(run(sample, "check", "-Predflag.rows").failed())
        .contains("Method: com.acme.Lockers.rent");
    assertThat(sample.failedTests()).isEmpty();
    run(sample, "redflagBaseline", "-Predflag.rows", "-Predflag.stableRuns=0").passed();
    assertThat(sample.read("redflag-baseline.txt")).contains("Rows com.acme.Lockers.rent@rental");
    assertThat(run(sample, "check", "-Predflag.rows").passed())
        .contains("leaves out 1 suppressed finding.", "Redflag: 0 findings");
  }

  @Test
  void deepGivesOneAnswerThatABaselineAccepts() throws Exception {
    Sample sample = withPlugin("lockers");
    String[] deep = {"redflagDeep", "--configuration-cache", "-Predflag.explore=false"};
    assertThat(run(sample, deep).failed())
        .containsSubsequence(
            "1. Harm shown: com.acme.Lockers.rent on the table rental",
            "2. Proved race: com.acme.Prices.FORMAT",
            "Repeat: gradle ");
    assertThat(sample.failedTests()).isEmpty();
    assertThat(run(sample, "check").passed()).contains("Redflag: 0 findings in");
    assertThat(sample.read("build/reports/redflag/deep/answer.txt")).contains("1. Harm shown");
    assertThat(run(sample, "redflagDeep", "-Predflag.notRepeated=PricesTset").failed())
        .contains("Nothing was repeated");
    run(sample, "redflagDeep", "redflagBaseline", deep[2]).passed();
    assertThat(run(sample, deep).passed()).contains("step 4 of 5, twins", "Redflag: 0 findings in");
  }

  @Test
  void theScanFollowsCallsBetweenProjectsAndATestProvesItsCandidate() throws Exception {
    Sample shop = ScanIT.withCandidate(withPlugin("shop"));
    assertThat(run(shop, "redflagScan", "--configuration-cache").passed())
        .contains("com.acme.app.Till.CART -> com.acme.Cart.total");
    assertThat(run(shop, "check", "-Predflag.failOnCandidates").failed()).contains("new candidate");
    assertThat(run(shop, "redflagScan", ":app:test").failed()).contains("Findings proved 1 of");
    assertThat(shop.read(REPORT)).contains("\"provedBy\": \"");
    run(shop, "redflagScan", "redflagBaseline", "-Predflag.stableRuns=0").passed();
    assertThat(shop.read("redflag-baseline.txt")).contains("Candidate com.acme.Cart.total");
    run(shop, "redflagScan", "-Predflag.failOnCandidates").passed();
  }

  @Test
  void findingsOfOtherSchedulesFailTheirTests() throws Exception {
    Sample sample = withPlugin("schedules");
    sample.write(
        "build.gradle",
        sample.read("build.gradle")
            + "redflag { predict = true; deadlocks = true; atomicity = true }\n");
    run(sample, "check", "--continue").failed();
    assertThat(sample.failedTests())
        .containsExactlyInAnyOrder("hidesARace", "invertsLocks", "checksThenActs");
    assertThat(sample.namedTests(REPORT, "findings"))
        .containsExactly("com.acme.BankTest#hidesARace");
    assertThat(sample.namedTests(REPORT, "deadlocks"))
        .containsExactly("com.acme.BankTest#invertsLocks");
    assertThat(sample.namedTests(REPORT, "atomicity"))
        .containsExactly("com.acme.BankTest#checksThenActs");
  }

  @Test
  void exactlyTheRacingTestFailsAndTheFixMakesTheBuildPass() throws Exception {
    Sample shop = withPlugin("shop");
    String log = run(shop, "check", "--continue", "--parallel", "--configuration-cache").failed();
    assertThat(shop.failedTests()).containsExactly("addsConcurrently");
    assertThat(log)
        .containsOnlyOnce("WARNING: DATA RACE")
        .containsOnlyOnce("Redflag: dependency logback-classic-1.5.18.jar has ")
        .doesNotContain("startsThePool");
    assertThat(shop.namedTests(REPORT)).containsExactly("com.acme.app.CartTest#addsConcurrently");
    assertThat(shop.read("build/reports/redflag/redflag.sarif"))
        .contains("\"uri\": \"core/src/main/java/com/acme/Cart.java\"");

    shop.replace(
        "core/src/main/java/com/acme/Cart.java", "public void add", "public synchronized void add");
    assertThat(run(shop, "check", "--continue", "--parallel", "--configuration-cache").passed())
        .contains("Reusing configuration cache", "in dependencies");
  }

  @Test
  void findingsSurviveUpToDateChecksAndTheBuildCache() throws Exception {
    Sample sample = withPlugin("late");
    String[] check = {"check", "--build-cache", "--configuration-cache"};
    assertThat(run(sample, check).failed()).contains("Redflag found 1 data race");
    assertThat(run(sample, check).failed())
        .contains(":test UP-TO-DATE", "Redflag found 1 data race");
    Distribution.delete(sample.file("build"));
    assertThat(run(sample, check).failed())
        .contains(":test FROM-CACHE", "Redflag found 1 data race");

    sample.write("redflag-baseline.txt", "Field com.acme.Counter.count\n");
    assertThat(run(sample, check).passed()).contains("> Task :test\n", "Redflag: 0 findings in");
    Distribution.delete(sample.file("redflag-baseline.txt"));
    assertThat(run(sample, check).failed()).contains("Redflag found 1 data race");
  }

  @Test
  void aSuppressionExpiresAlthoughTheTestsAreUpToDate() throws Exception {
    Sample sample = withPlugin("late");
    // For at least six hours, this date is past at GMT+18 but not at GMT-18.
    LocalDate expiry = LocalDate.now(ZoneOffset.ofHours(-12));
    sample.write(
        "races.txt", "[a]\nreason = b\nexpires = " + expiry + "\nField com.acme.Counter.count\n");
    String script =
        """
        redflag { suppressions.from('races.txt') }
        def zone = TimeZone.getTimeZone(providers.gradleProperty('zone').get())
        TimeZone.setDefault(zone)
        test.systemProperty('user.timezone', 'GMT-18')
        """;
    sample.write("build.gradle", sample.read("build.gradle") + script);
    assertThat(run(sample, "check", "-Pzone=GMT-18").passed())
        .contains("leaves out 1 suppressed finding.");
    assertThat(run(sample, "check", "-Pzone=GMT-18").passed()).contains(":test UP-TO-DATE");
    assertThat(run(sample, "check", "-Pzone=GMT+18").failed()).contains("found 1 data race");
  }

  @Test
  void aFlagThatStopsTheTestJvmIsNamed() throws Exception {
    Sample sample = withPlugin("junit5");
    String flag = "test.jvmArgs('-XX:ArchiveClassesAtExit=a.jsa')";
    sample.write("build.gradle", sample.read("build.gradle") + flag);
    assertThat(run(sample, "check").failed()).contains("an agent and -XX:ArchiveClassesAtExit");
  }

  @Test
  void inFastModeEachTestRearmsTheProjectsSites() throws Exception {
    Sample sample = withPlugin("hot");
    sample.write("build.gradle", sample.read("build.gradle") + "redflag { mode = 'fast' }\n");
    assertThat(run(sample, "check", "--continue").failed()).contains("fast mode, ");
    assertThat(sample.failedTests()).containsExactly("races");
  }

  @Test
  void aMarkedTestIsExploredAndReplayed() throws Exception {
    Sample sample = withPlugin("junit5");
    sample.write("src/test/java/com/acme/CounterTest.java", ExploreTestsIT.manualsTest());
    sample.replace(
        "build.gradle",
        "repositories { mavenCentral() }",
        "repositories { maven { url = uri('"
            + Distribution.HOME.resolve("repository").toUri()
            + "') }; mavenCentral() }\ndependencies { testImplementation 'dev.redflag:redflag-junit:"
            + Distribution.VERSION
            + "' }");
    String log =
        run(sample, "check", "--continue", "-Predflag.explore", "-Predflag.seed=1").failed();
    assertThat(log).contains("Redflag: under one schedule of com.acme.CounterTest#sells");
    assertThat(run(sample, "check", "--continue", "-P" + ExploreTestsIT.replayIn(log)).failed())
        .contains("Redflag: explored 1 schedule ", "; 1 failure.");
    assertThat(run(sample, "clean", "check", "-D" + ExploreTestsIT.replayIn(log)).failed())
        .contains("Redflag: explored 1 schedule ", "; 1 failure.");
  }

  @Test
  void aBaselineCoversKnownRaces() throws Exception {
    Sample sample = withPlugin("junit5");
    assertThat(
            run(sample, "redflagBaseline", "--configuration-cache", "-Predflag.stableRuns=2")
                .passed())
        .contains(
            "the baseline is stable after 4 runs",
            "(2 of 2 in a row); reruns finished 2 of 2 tests");
    assertThat(sample.read("redflag-baseline.txt")).contains("Field com.acme.Counter.count\n");
    assertThat(run(sample, "redflagCheck", "redflagReport").passed())
        .contains("Redflag: 0 findings in");
  }

  @Test
  void optionsComeFromTheBlockAndFromProperties() throws Exception {
    Sample sample = withPlugin("junit5");
    assertThat(run(sample, "check", "-Predflag.exludes=a").failed())
        .contains("did you mean 'excludes'?");
    assertThat(run(sample, "check", "-Predflag.includes=org.absent").failed())
        .contains("no class was checked");
    run(sample, "check", "-Predflag.skip=true").passed();
    sample.write("races.txt", "Field com.acme.Counter.count\n");
    sample.write(
        "build.gradle",
        sample.read("build.gradle") + Manual.block("docs/running.md", "groovy", "redflag {"));
    assertThat(run(sample, "check").passed()).contains("Redflag: 0 findings in");
  }

  @Test
  void testsThatRanUncheckedFailTheBuild() throws Exception {
    Sample sample = withPlugin("junit5");
    sample.write(
        "build.gradle", sample.read("build.gradle") + "test { jvmArgumentProviders.clear() }\n");
    assertThat(run(sample, "check").failed()).contains("but no JVM was checked");
  }

  @Test
  void junit4AndTestNgTestsAreNamed() throws Exception {
    for (String name : List.of("junit4", "testng")) {
      Sample sample = withPlugin(name);
      assertThat(run(sample, "check").failed()).contains("Test: " + RACES);
      assertThat(sample.namedTests(REPORT)).containsExactly(RACES);
    }
  }

  @Test
  void theLauncherRunsTestsThatAreUpToDateAndLeavesNoDaemon() throws Exception {
    Sample sample = Sample.copy("junit5");
    run(sample, "test").passed();
    // The JVM option makes Gradle start a new daemon, which gets the agent.
    List<String> command =
        command(
            "test",
            "--daemon",
            "-Dorg.gradle.jvmargs=-XX:TieredStopAtLevel=1 -Dlaunched="
                + sample.directory().hashCode());
    assertThat(Launcher.run(sample, ENVIRONMENT, command).endedWith(66))
        .endsWith(" in 1 JVM; exit status 66 because a data race was found");
    assertThat(sample.namedTests(Launcher.REPORT)).containsExactly(RACES);
    assertThat(
            ProcessHandle.allProcesses().flatMap(process -> process.info().commandLine().stream()))
        .noneMatch(line -> line.contains("-Dlaunched=" + sample.directory().hashCode()));
    assertThat(Launcher.run(sample, ENVIRONMENT, command("classes")).endedWith(69))
        .contains("no test JVM was checked");
  }

  @Test
  void aTestMayDependOnABuildAndBuildDirectoriesMayMove() throws Exception {
    Sample sample = withPlugin("meter");
    run(sample, "build", "--configuration-cache").failed();
    assertThat(sample.failedTests()).containsExactly("races");
    assertThat(sample.findings(REPORT, "project")).hasSize(1);

    assertThat(run(sample, ":core:check").passed()).contains("not all tests ran in app");
    assertThat(sample.file("build/reports/redflag/redflag.sarif")).doesNotExist();
  }

  @Test
  void redflagCheckRunsTestTasksOfAnyNameButCheckDoesNot() throws Exception {
    Sample sample = withPlugin("junit5");
    sample.replace(
        "build.gradle",
        "test { useJUnitPlatform() }",
        """
        test { enabled = false }
        tasks.register('jvmTest', Test) {
            useJUnitPlatform()
            testClassesDirs = sourceSets.test.output.classesDirs
            classpath = sourceSets.test.runtimeClasspath
        }
        """);
    assertThat(run(sample, "check").passed()).doesNotContain(":jvmTest");
    assertThat(run(sample, "redflagCheck", "-Predflag.failTests=false").failed())
        .contains("Redflag found 1 data race");
  }
}
