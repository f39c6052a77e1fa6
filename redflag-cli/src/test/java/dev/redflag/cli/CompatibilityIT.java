package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext.Owner;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.explore.Exploring;
import dev.redflag.fleet.FleetStatus;
import dev.redflag.fleet.StoreAddress;
import dev.redflag.fleet.store.Store;
import dev.redflag.pairs.file.Pairs;
import dev.redflag.pairs.file.PairsFile;
import dev.redflag.pairs.file.SeenSites;
import dev.redflag.report.json.JsonInput;
import dev.redflag.testkit.jvm.Javac;
import dev.redflag.testkit.jvm.Jdk;
import dev.redflag.testkit.jvm.Outcome;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that each release wrote still work. */
class CompatibilityIT {
  private static final Path FILES = Path.of("src/test/resources/compat").toAbsolutePath();

  private static final String SOLD = "b479fb53282910eb";
  private static final String STALE = "c4f0461a42447513";
  private static final String LENT = "7b15dd8a9bbf4fde";
  private static final String TICKETS = "3ff25d9df9c7c5ea 5ddcac9db16bc3cd";
  private static final String BELLS = "bccbbdae5b597669 fcc9c898cce8bf40 b7a5d56faae414ee";
  private static final String LABELS = "a01a38fb1330bae9 5511799a556236c2";
  private static final String STOCK = "b42846800056187c";
  private static final String SHELF = "b66ad25272a9da9c 707bd68acef14de6";
  private static final String PANTRY = "14a8f8a3d8e413ab 138645378dfcb9f7 5ad5a70964ba0beb";
  private static final String PARTS =
      "2cd44e63389cb015 890a91b1f480eb23 e8b792c21b12ad3e fc061a28219e3af1";
  private static final String LARDER = "63f59cc7ae4172ba";
  private static final String NESTED = "c39a08718e51cd06";
  private static final Owner JARS = new Owner("Pantry$Bag", "Pantry.JARS", "Pantry$Bag.items");

  /** Release 0.3.0 gave one id to all hangs of a program. Now each hang has its own. */
  private static final String OLD_HANG = "8964a139fb1d9c18";

  private static final String HANG = "12ba968ee65b0144";

  /**
   * Reports that a release wrote, and the ids of their results, all of which its baseline covers.
   * Each text is a list of words.
   */
  record Stored(
      String version, String reports, String findings, String failures, String candidates) {}

  private static final List<Stored> RELEASES =
      List.of(
          new Stored("0.1.0", "run.session run.json", "ba986b1d63f98797 dcc37e937d8afc6e", "", ""),
          new Stored(
              "0.2.0",
              "run.session run.json",
              "b9110d1042a6ee6c bba51eedf34af4f5 060da6db3a1fb521",
              "",
              ""),
          new Stored("0.3.0", "sold.session sold.json", "", SOLD, ""),
          new Stored("0.3.0", "hang.json", "", OLD_HANG, ""),
          new Stored("0.4.0", "run.session run.json", "8dce2123ad30f80f", TICKETS, ""),
          new Stored("0.5.0", "run.session run.json", "", BELLS, ""),
          new Stored("0.6.0", "twins.session twins.json", LABELS, "", ""),
          new Stored("0.6.0", "stale.json", "ec4e69949b454168 8488698d1ebd40e0", STALE, ""),
          new Stored("0.7.0", "scan.json", "", "", SHELF),
          new Stored("0.11.0-pantry", "run.session run.json", PANTRY, "", ""),
          new Stored("0.11.0-jars", "run.session run.json", PARTS, "", ""),
          new Stored("0.12.0-larder", "run.session run.json", LARDER, "", ""),
          new Stored("0.12.0-larder", "hang.json", "", NESTED, ""));

  @TempDir Path directory;
  @TempDir Path classes;
  private final StringWriter output = new StringWriter();

  /** Copies the files of a release, because some commands write to what they open. */
  private void use(String version) throws IOException {
    try (Stream<Path> files = Files.list(FILES.resolve(version))) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve(file.getFileName()));
      }
    }
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
  }

  private int redflag(String... arguments) {
    PrintWriter to = new PrintWriter(output, true);
    return Main.commandLine().setOut(to).setErr(to).execute(arguments);
  }

  private Run written() throws IOException {
    return JsonInput.read(directory.resolve("out.json"));
  }

  private static JsonObject json(String file) throws IOException {
    return JsonParser.parseString(Files.readString(Path.of(file))).getAsJsonObject();
  }

  /** Reports stored files under the release's baseline. */
  private Run report(String... names) throws IOException {
    List<String> arguments =
        new ArrayList<>(
            List.of("report", "--json", file("out.json"), "--baseline", file("known.txt")));
    Stream.of(names).map(this::file).forEach(arguments::add);
    assertThat(redflag(arguments.toArray(new String[0]))).as("%s", output).isZero();
    return written();
  }

  /** Compiles the samples of the release in use, with an annotation on each test class. */
  private Exploring compile(String annotation) throws IOException {
    List<Path> sources = new ArrayList<>(List.of(Exploring.SOURCES.resolve("tests/RunTests.java")));
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java.txt")).toList()) {
        String name = file.getFileName().toString().replace(".java.txt", "");
        String source =
            Files.readString(file).replace("class " + name, annotation + " class " + name);
        sources.add(Files.writeString(classes.resolve(name + ".java"), source));
      }
    }
    Javac.compile(Jdk.running(), sources, classes, "-cp", Exploring.junit());
    return new Exploring(Jdk.running(), directory, classes);
  }

  private static Outcome expect(int status, Outcome outcome) {
    assertThat(outcome.status()).as(outcome.stderr()).isEqualTo(status);
    return outcome;
  }

  static Stream<Arguments> reports() {
    return RELEASES.stream()
        .flatMap(stored -> words(stored.reports).stream().map(name -> Arguments.of(stored, name)));
  }

  @ParameterizedTest
  @MethodSource("reports")
  void aReportKeepsItsIdsAndTheBaselineCoversThem(Stored stored, String name) throws IOException {
    use(stored.version);
    Run run = report(name);
    assertThat(run.findings())
        .allMatch(Finding::known)
        .extracting(Finding::id)
        .containsExactlyInAnyOrderElementsOf(words(stored.findings));
    assertThat(run.failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactlyInAnyOrderElementsOf(words(stored.failures));
    assertThat(candidatesOf(run))
        .allMatch(Candidate::suppressed)
        .extracting(Candidate::id)
        .containsExactlyInAnyOrderElementsOf(words(stored.candidates));
    assertDetails(stored.version, name, run);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rows.session", "rows.json"})
  void aRaceOnRowsKeepsItsIdAndItsStatements(String name) throws IOException {
    use("0.8.0");
    assertThat(report(name).rowRaces())
        .singleElement()
        .matches(race -> race.id().equals(STOCK) && race.suppressed() && race.steps().size() == 4);
    assertThat(Surface.keys(json(file("rows.json"))))
        .isSubsetOf(Surface.keys(json(file("out.json"))));
  }

  private static List<Candidate> candidatesOf(Run run) {
    return run.scan() == null ? List.of() : run.scan().candidates();
  }

  /** Checks what each release added to the reports. */
  private void assertDetails(String version, String name, Run run) throws IOException {
    JsonObject read = json(file("out.json"));
    switch (version + ' ' + name.substring(0, name.indexOf('.'))) {
      case "0.1.0 run" ->
          assertThat(run.findings())
              .extracting(Finding::id, Finding::variable)
              .contains(
                  tuple("ba986b1d63f98797", "Stored.hits"),
                  tuple("dcc37e937d8afc6e", "java.util.HashMap"));
      case "0.2.0 run" ->
          assertThat(Surface.keys(json(file("run.json")))).isSubsetOf(Surface.keys(read));
      case "0.4.0 run" -> assertThat(run.exploration().tests()).hasSize(3);
      case "0.5.0 run" -> {
        assertThat(read.get("failures").toString()).contains("\"stallMillis\":400");
        assertThat(sharedByClass(read))
            .isEqualTo(sharedByClass(json(file("run.json"))))
            .containsEntry("Tower", false);
      }
      case "0.6.0 twins" ->
          assertThat(read.toString())
              .contains("\"twinned\":1,", "\"sharedThrough\":[\"Labels.DEFAULT\"");
      case "0.6.0 stale" -> assertThat(run.failures().get(0).needs()).containsExactly("stale-read");
      case "0.11.0-pantry run" ->
          assertThat(run.findings())
              .extracting(finding -> finding.context().owner())
              .containsExactlyInAnyOrder(JARS, JARS, null);
      case "0.11.0-jars run" ->
          assertThat(run.findings())
              .extracting(finding -> finding.context().owner())
              .containsOnly(new Owner("Pantry$Jars", "Pantry.JARS", "Pantry$Jars.items"));
      case "0.12.0-larder run" -> assertThat(read.toString()).contains("Larder.JARS");
      case "0.12.0-larder hang" -> assertThat(run.failures().get(0).fix()).isNotEmpty();
      default -> {}
    }
  }

  private static Map<String, Boolean> sharedByClass(JsonObject run) {
    return run.getAsJsonObject("sharing").getAsJsonArray("classes").asList().stream()
        .map(JsonElement::getAsJsonObject)
        .collect(
            Collectors.toMap(
                c -> c.get("class").getAsString(), c -> c.get("shared").getAsBoolean()));
  }

  @Test
  void noJsonKeyWasRemoved() throws IOException {
    use("0.1.0");
    Files.writeString(directory.resolve("suppressions"), "Field java.util.HashMap");
    redflag(
        "report",
        file("every-key.json"),
        "--suppressions",
        file("suppressions"),
        "--json",
        file("out.json"));
    assertThat(Surface.keys(json(file("every-key.json"))))
        .isSubsetOf(Surface.keys(json(file("out.json"))));
  }

  private List<Finding> replay(String version, String options) throws IOException {
    use(version);
    expect(
        66,
        new Exploring(Jdk.running(), directory, classes)
            .redflag(("replay run.trace --json out.json" + options).split(" ", -1)));
    return written().findings();
  }

  @Test
  void theFirstTraceReplays() throws IOException {
    assertThat(replay("0.1.0", ""))
        .extracting(Finding::variable)
        .containsOnly("Stored.hits", "java.util.HashMap");
  }

  @Test
  void aTraceWithDetailsReplays() throws IOException {
    assertThat(replay("0.2.0", " --predict --deadlocks"))
        .anyMatch(f -> f.variable().equals("Kept.hits"))
        .anyMatch(f -> f.kind() == Finding.Kind.DEADLOCK);
  }

  @Test
  void thePairsAndTheStoreOpen() throws Exception {
    use("0.1.0");
    Pairs pairs = PairsFile.read(directory.resolve("app.pairs"));
    assertThat(pairs.pairs()).isEqualTo(4);
    assertThat(pairs.groups()).hasSize(2);
    assertThat(SeenSites.read(directory.resolve("app.pairs.seen")).possible(pairs))
        .isEqualTo(pairs);
    try (Store store = Store.open(StoreAddress.of(file("fleet.db"), name -> null))) {
      assertThat(store.status())
          .extracting(FleetStatus::program, FleetStatus::runs, FleetStatus::proved)
          .containsExactly(tuple("Stored", 5L, 2L));
    }
    assertThat(redflag("fleet", "report", "--store", file("fleet.db"), "--json", file("out.json")))
        .isZero();
    assertThat(written().findings()).extracting(Finding::variable).containsExactly("Stored.hits");
  }

  @Test
  void aFindingCanBeNamedByEitherEndOfItsId() throws IOException {
    use("0.2.0");
    assertThat(redflag("explain", "b9110d", file("run.json"))).isZero();
    assertThat(redflag("explain", "4af4f5", file("run.json"))).isZero();
    assertThat(output.toString()).contains("Finding b9110d1042a6ee6c", "Finding bba51eedf34af4f5");
  }

  @Test
  void aStoredRaceProvesAStoredCandidateWhoseBaselineDoesNotCoverIt() throws IOException {
    use("0.7.0");
    Run merged = report("scan.json", "run.json");
    assertThat(merged.findings())
        .extracting(Finding::id, Finding::suppressed)
        .containsExactly(tuple(LENT, false));
    assertThat(candidatesOf(merged))
        .extracting(Candidate::variable, Candidate::provedBy)
        .containsExactly(tuple("Shelf.TITLES", null), tuple("Shelf.lent", LENT));
    assertThat(candidatesOf(merged).get(1).fix()).isEqualTo(Advice.of(merged.findings().get(0)));
  }

  @ParameterizedTest
  @CsvSource({
    "0.1.0, Stored, '', ba986b1d63f98797 dcc37e937d8afc6e",
    // Whether this run also shows the check-then-act error depends on its schedule.
    "0.2.0, Kept, --predict --deadlocks --atomicity, b9110d1042a6ee6c bba51eedf34af4f5",
    "0.11.0-jars, Pantry, ''," + PARTS,
    "0.12.0-larder, Larder, ''," + LARDER
  })
  void theBaselineCoversWhatAnOrdinaryRunFindsToday(
      String version, String program, String options, String ids) throws IOException {
    use(version);
    List<String> command = new ArrayList<>(words("run --baseline known.txt --json out.json"));
    command.addAll(words(options));
    command.addAll(List.of("--", Jdk.running().java().toString(), "-cp", classes.toString()));
    command.add(program);
    expect(0, compile("").redflag(command.toArray(new String[0])));
    assertThat(written().findings())
        .allMatch(Finding::known)
        .extracting(Finding::id)
        .containsAll(words(ids));
  }

  @Test
  void aNewScanGivesTheSameIdsAndPassesUnderTheBaseline() throws IOException {
    use("0.7.0");
    Path source = Files.copy(directory.resolve("Shelf.java.txt"), directory.resolve("Shelf.java"));
    Javac.compile(Jdk.running(), List.of(source), classes);
    assertThat(redflag("scan", classes.toString(), "--fail-on-candidates")).isEqualTo(66);
    assertThat(
            redflag(
                "scan",
                classes.toString(),
                "--fail-on-candidates",
                "--baseline",
                file("known.txt"),
                "--json",
                file("out.json")))
        .isZero();
    assertThat(candidatesOf(written()))
        .extracting(Candidate::id)
        .containsExactlyInAnyOrderElementsOf(words(SHELF));
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "0.3.0, Seats, sold.schedule, sold twice," + SOLD,
    "0.3.0, Seats hang, hang.schedule, Seats.enter(Seats.java:16)," + HANG,
    "0.6.0, Notice, stale.schedule, 'Notice.text -> 0, a stale value'," + STALE,
    "0.12.0-larder, Larder hang, hang.schedule, Larder.nest(Larder.java:11)," + NESTED
  })
  @Tag("gate")
  void theScheduleOfAProgramReplaysItsFailure(
      String version, String program, String schedule, String text, String id) throws IOException {
    use(version);
    Exploring user = compile("");
    assertThat(expect(66, user.explore("--replay " + schedule, program)).stderr()).contains(text);
    assertThat(user.run().failures()).extracting(Failure::id).containsExactly(id);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "0.4.0, --replay stalls.schedule, TicketsTest#sellsOnce[1]," + TICKETS,
    "0.5.0, --max-stall 1s --replay late.schedule, BellTest#ringsSoon," + BELLS
  })
  @Tag("gate")
  void theScheduleOfATestReplaysItsFailure(String version, String options, String test, String ids)
      throws IOException {
    use(version);
    Exploring user = compile("");
    expect(66, user.test(options, test.substring(0, test.indexOf('#'))));
    assertThat(user.run().failures())
        .singleElement()
        .matches(f -> words(ids).contains(f.id()) && test.equals(f.test()));
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "0.3.0, Seats, --schedules 200," + SOLD,
    "0.3.0, Seats hang, --schedules 200," + HANG,
    "0.6.0, Notice, --weak-memory," + STALE,
    "0.12.0-larder, Larder hang, --schedules 200," + NESTED
  })
  void theBaselineCoversWhatAProgramShowsToday(
      String version, String program, String options, String id) throws IOException {
    use(version);
    Exploring user = compile("");
    expect(0, user.explore(options + " --seed 1 --baseline known.txt", program));
    assertThat(user.run().failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactly(id);
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "0.4.0, TicketsTest, --schedules 200, true," + TICKETS,
    "0.5.0, BellTest, --schedules 200 --max-stall 1s, false," + BELLS
  })
  void theBaselineCoversWhatExploredTestsShowToday(
      String version, String test, String options, boolean races, String ids) throws IOException {
    use(version);
    // With the mark, no ordinary run needs luck to be followed by exploration.
    Exploring user = compile("@dev.redflag.junit.Explore");
    user.test(options + " --seed 1 --baseline known.txt", test);
    assertThat(user.run().failures())
        .allMatch(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactlyInAnyOrderElementsOf(words(ids));
    assertThat(user.run().findings()).allMatch(Finding::suppressed);
    assertThat(!user.run().findings().isEmpty()).isEqualTo(races);
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void theBaselineCoversWhatTwinsFindToday() throws IOException {
    use("0.6.0");
    Exploring user = compile("");
    expect(0, user.test("--twins --baseline known.txt", "LabelsTest"));
    assertThat(user.run().findings()).extracting(Finding::id).containsAll(words(LABELS));
  }

  @Tag("full")
  @Test
  @Tag("gate")
  void theBaselineCoversWhatRehearsalsFindToday() throws IOException {
    use("0.8.0");
    passesUnderTheBaseline("run --rows", "Stock");
    assertThat(written().rowRaces()).extracting(RowRace::id).containsExactly(STOCK);
  }

  @Tag("full")
  @Test
  void theBaselineCoversWhatDeepSuspectsToday() throws IOException {
    use("0.10.0-depot");
    assertThat(report("depot.json").results()).isNotEmpty().allMatch(Result::suppressed);
    passesUnderTheBaseline("deep", "Depot");
    assertThat(written().results())
        .allMatch(Result::suppressed)
        .extracting(Result::id)
        .contains("037f4f57aaf17d4d", "c097525af1326271", "091c9e5008f0800c");
  }

  /** Compiles a class and its test into separate directories, and runs the test. */
  private void passesUnderTheBaseline(String subcommand, String sample) throws IOException {
    String test = sample + "Test";
    String classPath = FrameworkJars.of("junit6") + File.pathSeparator + FrameworkJars.of("h2");
    for (String name : List.of(sample, test)) {
      Path source = Files.copy(Path.of(file(name + ".java.txt")), classes.resolve(name + ".java"));
      Path output = Files.createDirectory(classes.resolve(name));
      Javac.compile(Jdk.running(), List.of(source), output, "-g", "-cp", classPath);
      classPath += File.pathSeparator + output;
    }
    List<String> command =
        new ArrayList<>(words(subcommand + " --baseline known.txt --json out.json"));
    command.addAll(List.of("--test-code", classes.resolve(test).toString(), "--"));
    command.addAll(List.of(Jdk.running().java().toString(), "-cp", classPath));
    command.addAll(words("org.junit.platform.console.ConsoleLauncher execute -c " + test));
    expect(
        0,
        new Exploring(Jdk.running(), directory, classes).redflag(command.toArray(new String[0])));
  }

  @Tag("full")
  @Test
  void theOldIdOfAllHangsCoversOneInANewAndInAMergedReport() throws IOException {
    use("0.3.0");
    Exploring user = compile("");
    expect(66, user.explore("--seed 1", "Seats hang"));
    assertThat(report("run.json").failures()).singleElement().matches(Failure::suppressed);
    expect(66, user.explore("--replay hang.schedule", "Seats hang"));
    assertThat(
            redflag(
                "report",
                file("run.json"),
                FILES.resolve("0.4.0/run.json").toString(),
                "--json",
                file("merged.json")))
        .isZero();
    assertThat(report("merged.json").failures())
        .filteredOn(Failure::suppressed)
        .extracting(Failure::id)
        .containsExactly(HANG);
  }
}
