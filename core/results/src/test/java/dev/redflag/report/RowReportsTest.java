package dev.redflag.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.finding.RowPattern;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.rows.Rehearsals;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.junit.JunitReport;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.RunText;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each form of a report has the races on rows. */
class RowReportsTest {
  private static final RowRace PROVED = race("com.acme.Clubs.like", null);
  private static final RowRace SUSPECTED =
      race("com.acme.Desk.close", "a second success may be harmless");

  @TempDir Path directory;

  private static RowRace race(String method, String doubt) {
    return new RowRace(
        method,
        "club",
        RowPattern.LOST_UPDATE,
        "com.acme.ClubTest#likes",
        "The column likes was 0.",
        List.of(
            new RowRace.Step(1, "select likes from club where a < 1", method + "(Clubs.java:22)"),
            new RowRace.Step(2, "update club set likes = 1", method + "(Clubs.java:23)")),
        List.of("The schema was generated."),
        new RowRace.Cause(List.of(), "club", false, RowPattern.LOST_UPDATE.fix()),
        doubt,
        null);
  }

  private static Run runOf(RowRace... races) {
    Rehearsals rehearsals =
        new Rehearsals(
            Stream.of(races).map(RowRace::method).toList(),
            List.of(races),
            List.of(new Remark("com.acme.Desk.wipe", "it truncates")),
            List.of(new Remark("com.acme.DeskTest#counts", "expected 1")));
    return new Run(new Tool("0.8.0", "fasttrack", "17"), List.of(), Coverage.NONE)
        .withRehearsals(rehearsals);
  }

  @Test
  void theLocationIsTheFirstStatementOnTheTable() {
    List<RowRace.Step> steps =
        List.of(
            new RowRace.Step(1, "select v from club_settings", "a.Settings.get(Settings.java:5)"),
            new RowRace.Step(1, "SELECT likes FROM CLUB", "a.Clubs.like(Clubs.java:22)"));
    RowRace race =
        new RowRace(
            "a.Clubs.like",
            "club",
            PROVED.pattern(),
            "",
            "",
            steps,
            List.of(),
            PROVED.cause(),
            null,
            null);
    assertThat(race.location()).isEqualTo("a.Clubs.like(Clubs.java:22)");
  }

  @Test
  void onlyAProvedRaceFailsTheRun() {
    assertThat(Verdict.of(runOf(PROVED), FailurePolicy.PROJECT)).isEqualTo(Verdict.RACE);
    assertThat(Verdict.of(runOf(SUSPECTED), FailurePolicy.ALL)).isEqualTo(Verdict.CLEAN);
    assertThat(Verdict.of(runOf(SUSPECTED), new FailurePolicy(true, true, true)))
        .isEqualTo(Verdict.RACE);
  }

  @Test
  void theConsoleShowsTheStatementsAndWhatWasRehearsed() {
    RunText text = new RunText(runOf(PROVED, SUSPECTED), FailurePolicy.ALL);
    assertThat(text.blocks())
        .contains(
            """
            Call 1
                1. Clubs.like:22 select likes from club where a < 1
            Call 2
                2. Clubs.like:23 update club set likes = 1
            """,
            "WARNING: SUSPECTED RACE ON ROWS",
            "Fix: let the database compute the value");
    assertThat(text.ending("1 JVM"))
        .isEqualTo(
            """
            Redflag: rehearsed 2 writing methods. Skipped, because they failed after a rehearsal: \
            DeskTest#counts. Not checked, because it truncates: Desk.wipe.
            Redflag: of the findings, 1 suspected does not fail the run.
            Redflag: 2 findings in 1 JVM
            """);
  }

  @Test
  void jsonAndSessionsKeepEverything() throws IOException {
    Run run = runOf(PROVED.withSuppression("baseline"), SUSPECTED);
    JsonReport.write(run, directory.resolve("run.json"));
    SessionWriter.write(run, directory.resolve("run.session"));
    assertThat(JsonInput.read(directory.resolve("run.json")).rehearsals())
        .isEqualTo(run.rehearsals());
    assertThat(SessionReader.read(directory.resolve("run.session")).run().rehearsals())
        .isEqualTo(run.rehearsals());
  }

  @Test
  void mergedRunsHaveOneRacePerMethodAndTableAndKeepTheProvedOne() {
    Run merged = Run.merge(List.of(runOf(race(PROVED.method(), "a doubt")), runOf(PROVED)), null);
    assertThat(merged.rowRaces()).containsExactly(PROVED);
    assertThat(merged.rehearsals().methods()).hasSize(1);
  }

  @Test
  void thePageHasLanesAndTheFilesForBuildServersHaveAResult() throws IOException {
    ReportFolder.write(
        runOf(PROVED), FailurePolicy.ALL, SourceRoots.of(List.of(), directory), directory);
    assertThat(directory.resolve("index.html"))
        .content()
        .contains("<h1>Redflag: 1 race on rows", "<th scope=\"col\">Call 2</th>", "where a &lt; 1");
    assertThat(directory.resolve(ReportFolder.SARIF))
        .content()
        .contains("\"ruleId\": \"redflag/rows\"", PROVED.id(), "\"threadFlows\"");
    StringWriter junit = new StringWriter();
    JunitReport.write(runOf(PROVED, SUSPECTED), FailurePolicy.ALL, junit);
    assertThat(junit.toString()).contains("failures=\"1\" errors=\"0\" skipped=\"1\"");
  }

  @ParameterizedTest
  @CsvSource({
    "Rows com.acme.Clubs.like@club, true",
    "Rows com.acme.Clubs.like, true",
    "Method com.acme.Clubs.like, true",
    "Class com.acme.Clubs, true",
    "Rows com.acme.Clubs.like@guest, false",
    "Field com.acme.Clubs.like, false"
  })
  void aSuppressionNamesTheRaceItsMethodOrItsClass(String line, boolean covers) throws Exception {
    Path file = Files.writeString(directory.resolve("races.txt"), line);
    assertThat(Suppressions.read(List.of(file)).applyTo(runOf(PROVED)).openRowRaces().isEmpty())
        .isEqualTo(covers);
  }

  private static RowRace withCause(String method, String table, RowRace.Cause cause) {
    return new RowRace(
        method,
        table,
        RowPattern.EXTRA_ROW,
        "test",
        "",
        PROVED.steps(),
        List.of(),
        cause,
        null,
        null);
  }

  @Test
  void extraRowsInAnUnreadTableComeLastWithTheLineThatSuppressesThem() throws Exception {
    RowRace log =
        withCause(
            "a.First.drop",
            "journal",
            new RowRace.Cause(List.of("trail"), "journal", true, "lock it"));
    Run run = runOf(log, SUSPECTED, PROVED);
    JsonReport.write(run, directory.resolve("run.json"));

    assertThat(JsonInput.read(directory.resolve("run.json")).rowRaces())
        .containsExactly(PROVED, SUSPECTED, log);
    assertThat(new RunText(run, FailurePolicy.ALL).blocks())
        .contains("same reason: trail.", "\n  Rows *@journal\n", "Fix: lock it.");
    Path file = Files.writeString(directory.resolve("races.txt"), "Rows *@journal");
    assertThat(Suppressions.read(List.of(file)).applyTo(run).openRowRaces())
        .containsExactly(PROVED, SUSPECTED);
  }

  @ParameterizedTest
  @CsvSource({
    "Rows a.B.refund@journal, true",
    "Rows a.B.refund@account, true",
    "Rows *@journal, false"
  })
  void aRaceOnSeveralTablesKeepsTheIdAndTheLineOfOneOfThem(String line, boolean covers)
      throws Exception {
    RowRace race =
        withCause(
            "a.B.refund",
            "account",
            new RowRace.Cause(List.of("journal"), "journal", false, "lock it"));
    RowRace alone =
        withCause(
            "a.B.refund", "journal", new RowRace.Cause(List.of(), "journal", false, "lock it"));
    Path file = Files.writeString(directory.resolve("races.txt"), line);

    assertThat(race.id()).isEqualTo(alone.id());
    assertThat(Suppressions.read(List.of(file)).applyTo(runOf(race)).openRowRaces().isEmpty())
        .isEqualTo(covers);
  }

  @Test
  void aTableOnWhichFewMethodsRaceComesFirst() {
    RowRace.Cause cause = new RowRace.Cause(List.of(), "event", false, "lock it");
    RowRace first = withCause("a.B.add", "event", cause);
    RowRace second = withCause("a.B.drop", "event", cause);

    assertThat(runOf(first, second, PROVED).rowRaces()).containsExactly(PROVED, first, second);
  }
}
