package dev.redflag.cli.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.FrameworkJars;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.ForkedJvm;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import dev.redflag.testkit.postgres.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code redflag run --rows} on plain JDBC, as a user runs it. */
@Tag("full")
class RowsIT {
  private static final Path SOURCES = Path.of("src/test/resources/rows").toAbsolutePath();
  private static final Path COMMAND = Path.of("target/redflag-cli.jar").toAbsolutePath();
  private static final Path ANNOTATIONS =
      Path.of("../redflag-junit/target/classes").toAbsolutePath();
  private static final String JUPITER =
      "org.junit.platform.console.ConsoleLauncher execute --disable-ansi-colors -c office.DeskTests$";

  private static final String DEPOT = JUPITER.replace("office.Desk", "depot.Depot");
  private static final String MEMORY = JUPITER.replace("office.Desk", "memory.Memory");
  private static final String FEEDS = JUPITER.replace("office.Desk", "feeds.Feeds");
  private static final String WITHOUT_CHECK =
      "it reads nothing before it writes or locks, which leaves no overlap to compare";

  @TempDir static Path classes;
  @TempDir Path directory;

  private static String classPath() throws IOException {
    List<String> parts = new ArrayList<>(List.of(classes.toString(), ANNOTATIONS.toString()));
    for (String framework :
        List.of("junit6", "testng7", "mockito", "h2", "jdbc", "jta", "queues")) {
      parts.add(FrameworkJars.of(framework));
    }
    return String.join(File.pathSeparator, parts);
  }

  @BeforeAll
  static void compile() throws IOException {
    List<Path> files =
        Stream.of(
                "Desk",
                "DeskTests",
                "Depot",
                "DepotTests",
                "Memory",
                "MemoryTests",
                "Feeds",
                "FeedsTests")
            .map(name -> SOURCES.resolve(name + ".java"))
            .toList();
    Javac.compile(Jdk.oldest(), files, classes, "-g", "-nowarn", "-proc:none", "-cp", classPath());
  }

  private Outcome redflag(List<String> arguments) {
    return ForkedJvm.of(Jdk.running())
        .in(directory)
        .option("-XX:TieredStopAtLevel=1", "-jar")
        .run(COMMAND.toString(), arguments.toArray(new String[0]));
  }

  private Outcome run(String options, String command) throws IOException {
    return run(Jdk.running(), options, command);
  }

  private Outcome run(Jdk jdk, String options, String command) throws IOException {
    List<String> words =
        new ArrayList<>(List.of(("run --json run.json " + options + " --").split(" ", -1)));
    words.addAll(
        List.of(
            jdk.java().toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dredflag.failTests=false",
            "-cp",
            classPath()));
    words.addAll(List.of(command.split(" ", -1)));
    return redflag(words);
  }

  private Run report() throws IOException {
    return JsonInput.read(directory.resolve("run.json"));
  }

  private static void assertStatus(Outcome outcome, int status) {
    assertThat(outcome.status()).as(outcome.stdout() + outcome.stderr()).isEqualTo(status);
  }

  @Test
  void aRaceOnAKeptConnectionIsStoredWithoutValuesAndCanBeAccepted() throws IOException {
    Outcome found = run("--rows --no-values --session run.session", JUPITER + "Kept");
    assertStatus(found, 66);
    assertThat(found.stdout()).contains("1 tests successful");
    assertThat(found.stderr())
        .contains(
            "Method: office.Desk.issue", "insert into ticket values (?)", "Redflag: 1 finding")
        .doesNotContain("secret");
    assertThat(redflag(List.of("report", "run.session")).stdout())
        .contains("WARNING: RACE ON ROWS");

    assertStatus(redflag(List.of("baseline", "known.txt", "run.json")), 0);
    assertThat(directory.resolve("known.txt")).content().contains("Rows office.Desk.issue@ticket");
    assertStatus(run("--rows --baseline known.txt", JUPITER + "Kept"), 0);
    assertThat(report().rowRaces()).singleElement().matches(RowRace::suppressed);
  }

  @ParameterizedTest
  @MethodSource("dev.redflag.testkit.jvm.Jdk#all")
  void aRehearsedCallRunsAsTheSubjectOfJaas(Jdk jdk) throws IOException {
    Outcome outcome = run(jdk, "--rows", JUPITER + "LoggedIn");
    assertStatus(outcome, 66);
    assertThat(outcome.stderr()).contains("Method: office.Desk.issueToUser");
  }

  @Test
  @Tag("gate")
  void staticMocksStayAndTasksCannotCommit() throws IOException {
    Outcome outcome = run("--rows --fail-on project", JUPITER + "Harmless");
    assertStatus(outcome, 0);
    assertThat(outcome.stdout()).contains("2 tests successful").doesNotContain("REAL MAIL");
    assertThat(outcome.stderr()).contains("rehearsed 0 writing methods.");
    assertThat(notRehearsed())
        .containsOnly(
            Map.entry("office.Desk.issueAndMail", WITHOUT_CHECK),
            Map.entry("office.Desk.issueAndAudit", WITHOUT_CHECK));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        JUPITER + "Counting",
        "org.junit.runner.JUnitCore office.DeskTests$OnJunit4",
        "org.testng.TestNG -usedefaultlisteners false -testclass office.DeskTests$OnTestNg"
      })
  void aDataRaceIsFoundAndATestThatFailsAfterwardsIsSkipped(String command) throws IOException {
    assertStatus(run("--rows", command), 66);
    assertThat(report().findings())
        .extracting(Finding::variable)
        .containsOnly("office.Desk.served");
    assertThat(report().rehearsals().unfinished())
        .singleElement()
        .matches(test -> test.name().endsWith("#counts") && test.reason().contains("3"));
  }

  @Test
  void aRunWhoseTestsAreAllExcludedRehearsesNothingAndDoesNotPass() throws IOException {
    Outcome outcome =
        run("--rows --not-twinned *Kept", JUPITER + "Excluded -c office.DeskTests$Kept");
    assertStatus(outcome, 69);
    assertThat(outcome.stdout()).contains("2 tests successful");
    assertThat(outcome.stderr()).contains("no writing method was rehearsed");
  }

  @Test
  @Tag("gate")
  void aKilledJvmLeavesNoRehearsedRow() throws IOException {
    String url = "-Durl=jdbc:h2:./office;WRITE_DELAY=0 ";
    assertStatus(run("--rows --allowed-paths=.", url + JUPITER + "Dying"), 70);
    assertStatus(run("--quiet", url + JUPITER + "AfterDeath"), 0);
  }

  private Map<String, String> notRehearsed() throws IOException {
    return report().rehearsals().notRehearsed().stream()
        .collect(Collectors.toMap(Remark::name, Remark::reason));
  }

  @Test
  @Tag("gate")
  void correctProgramsStayUnharmedAndEachWriterIsCountedOrNamed() throws IOException {
    Outcome outcome = run("--rows --fail-on project", DEPOT + "Correct");

    assertStatus(outcome, 0);
    assertThat(outcome.stdout()).contains("6 tests successful");
    assertThat(outcome.stderr())
        .doesNotContain("RACE ON ROWS")
        .contains("rehearsed 2 writing methods.");
    assertThat(notRehearsed())
        .containsOnly(
            Map.entry("depot.Depot$Audited.pay", WITHOUT_CHECK),
            Map.entry("depot.Depot.ship", WITHOUT_CHECK),
            Map.entry("depot.Depot$LazyPool.tryToTake", "its rehearsed call changes no row"),
            Map.entry("depot.Depot$OwnPool.tryToTake", "its rehearsed call changes no row"),
            Map.entry("depot.Depot.logInTask", "it uses the database in another thread"),
            Map.entry("depot.Depot.takeInTask", "it uses the database in another thread"),
            Map.entry(
                "depot.Depot.takeThrough",
                "it reaches the database through a library or a call that Redflag cannot follow"),
            Map.entry(
                "depot.Depot.takeInThread",
                "it is no handler of Spring MVC or JAX-RS, and no test calls it in the test's own thread"));
  }

  @Test
  void callsOfOneBranchLeaveRehearsalsForAnother() throws IOException {
    assertStatus(run("--rows", DEPOT + "Branching"), 66);
    assertThat(report().rowRaces())
        .extracting(RowRace::method)
        .containsExactly("depot.Depot.place");
  }

  @Test
  void aHelperOfSeveralTestsIsRehearsedForEachOfThem() throws IOException {
    assertStatus(run("--rows", DEPOT + "Helped"), 66);
    assertThat(report().rowRaces())
        .extracting(RowRace::test)
        .containsExactly("depot.DepotTests$Helped#cBuys");
  }

  @Test
  void aTestWithoutRehearsalStaysFailedUnlessAnEarlierOneExplainsIt() throws IOException {
    Outcome outcome = run("--rows", DEPOT + "Failing");

    assertStatus(outcome, 1);
    assertThat(outcome.stdout()).contains("2 tests successful", "1 tests failed");
    assertThat(outcome.stderr())
        .contains(
            "#bCountsRehearsedCalls has failed",
            "#aIssues has changed fields of depot.Depot$Numbered");
  }

  @Test
  @Tag("gate")
  void aRehearsalThatWasNotUndoneStopsAllOthersAndFailsTheRun() throws IOException {
    Outcome outcome = run("--rows", DEPOT + "Damaging");

    assertStatus(outcome, 70);
    assertThat(outcome.stderr()).contains("may have changed the database", "ended early (stock)");
    assertThat(notRehearsed())
        .containsEntry("depot.Depot$Numbered.issue", "an earlier rehearsal could not be undone");
  }

  @Test
  void noRehearsedWorkReachesAQueue() throws IOException {
    Outcome outcome = run("--rows --fail-on project", MEMORY + "Queues");

    assertStatus(outcome, 0);
    assertThat(outcome.stdout()).contains("4 tests successful");
    assertThat(outcome.stderr()).doesNotContainIgnoringCase("not rehearsed");
    assertThat(report().rehearsals().methods())
        .contains(
            "memory.Memory$Queued.withdraw",
            "memory.Memory$Listed.withdraw",
            "memory.Memory$Batched.withdraw");
    assertThat(notRehearsed().get("memory.Memory$Foreign.withdraw")).contains("queue of a library");
  }

  @Test
  @Tag("gate")
  void noRehearsedValueStaysInACacheAndRacesAreStillFound() throws IOException {
    Outcome outcome = run("--rows --fail-on project", MEMORY + "Caches");

    assertStatus(outcome, 66);
    assertThat(outcome.stdout()).contains("5 tests successful");
    assertThat(outcome.stderr()).contains("memory.Memory$InField.like keeps rows in a cache");
    assertThat(report().rowRaces())
        .extracting(RowRace::method)
        .containsExactly("memory.Memory$Mapped.like");
    assertThat(report().findings())
        .singleElement()
        .matches(race -> race.variable().contains("ArrayList") || race.variable().contains("LOG"));
  }

  @Test
  void aManagerThatIsOnlyLoadedStopsNothing() throws IOException {
    assertStatus(run("--rows --only-project", FEEDS + "WithoutJta"), 66);
    assertThat(report().rowRaces())
        .extracting(RowRace::method)
        .containsExactly("feeds.Feeds.racyVote");
  }

  @Test
  void jtaOnH2() throws IOException {
    assertJtaAgreesWithTwoConnections("");
  }

  @Test
  @Tag("databases")
  void jtaOnPostgreSql(@TempDir Path data) throws IOException {
    try (PostgresServer server = PostgresServer.start(data)) {
      assertJtaAgreesWithTwoConnections(
          "-Durl=" + server.url() + "?user=" + PostgresServer.USER + ' ');
    }
  }

  private void assertJtaAgreesWithTwoConnections(String url) throws IOException {
    Outcome outcome =
        run("--rows --only-project --allowed-hosts=localhost", url + FEEDS + "WithAgroal");

    assertStatus(outcome, 66);
    assertThat(outcome.stdout()).as(outcome.stderr()).contains("8 tests successful");
    assertThat(report().rowRaces())
        .allMatch(RowRace::isProved)
        .extracting(RowRace::method)
        .containsExactlyInAnyOrder("feeds.Feeds.racySubscribe", "feeds.Feeds.racySubscribeWithXa");
    assertThat(report().rehearsals().methods())
        .contains("feeds.Feeds.subscribeUnderLock", "feeds.Feeds.subscribeInCallersTransaction");
    Map<String, String> reasons = notRehearsed();
    assertThat(reasons.get("feeds.Feeds.subscribeAndRollBack")).contains("changes no row");
    assertThat(reasons.get("feeds.Feeds.subscribeAndSend")).contains("another resource");
    assertThat(reasons.get("feeds.Feeds.subscribeInTwoDatabases")).contains("another resource");
    assertThat(reasons.get("feeds.Feeds.subscribeWith")).contains("does not know the JTA manager");
  }

  @Test
  @Tag("databases")
  void copyIsNeverRehearsed(@TempDir Path data) throws IOException {
    try (PostgresServer server = PostgresServer.start(data)) {
      Outcome outcome =
          run(
              "--rows --allowed-hosts=localhost",
              "-Durl=" + server.url() + "?user=" + PostgresServer.USER + ' ' + DEPOT + "Copying");

      assertThat(outcome.stdout()).contains("1 tests successful");
      assertThat(notRehearsed())
          .hasSize(2)
          .allSatisfy((method, reason) -> assertThat(reason).contains("other than JDBC"));
    }
  }
}
