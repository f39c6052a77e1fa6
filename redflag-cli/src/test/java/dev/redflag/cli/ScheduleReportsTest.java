package dev.redflag.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Findings;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.analysis.suppress.Baseline;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.cli.session.FindingExplanation;
import dev.redflag.report.binary.SessionReader;
import dev.redflag.report.binary.SessionWriter;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.json.JsonInput;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.runtime.race.DeadlockRecords;
import dev.redflag.runtime.race.EvidenceRecord;
import dev.redflag.runtime.race.EvidenceRecord.Claim;
import dev.redflag.runtime.race.EvidenceRecord.Role;
import dev.redflag.runtime.race.EvidenceRecord.StepRecord;
import dev.redflag.runtime.race.RaceRecord;
import dev.redflag.runtime.work.Attribution;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Deadlocks and check-then-acts in every format and command. */
class ScheduleReportsTest {
  @TempDir Path directory;

  private static StepRecord step(Role role, String thread, String subject, String method) {
    return new StepRecord(
        role,
        thread,
        subject,
        new StackTraceElement[] {new StackTraceElement("com.acme.Bank", method, "Bank.java", 7)});
  }

  private static Finding finding(Claim claim) {
    StepRecord[] cycle = {
      step(Role.HOLDS, "a", "com.acme.Account@1", "pay"),
      step(Role.WANTS, "a", "com.acme.Ledger@2", "book"),
      step(Role.HOLDS, "b", "com.acme.Ledger@2", "audit"),
      step(Role.WANTS, "b", "com.acme.Account@1", "balance")
    };
    RaceRecord deadlock =
        DeadlockRecords.of(claim, cycle, new String[] {"First step."}, Attribution.NONE);
    if (claim != Claim.CHECK_THEN_ACT) {
      return Findings.of(deadlock, 1);
    }
    StepRecord[] calls = {
      step(Role.CHECK, "a", "get", "open"),
      step(Role.ACT, "a", "put", "open"),
      step(Role.OTHER, "b", "remove", "close")
    };
    return Findings.of(
        new RaceRecord(
            "atomicity",
            RaceRecord.LocationKind.OBJECT,
            "java.util.Hashtable",
            -1,
            false,
            0,
            null,
            false,
            deadlock.current(),
            deadlock.earlier(),
            null,
            0,
            Attribution.NONE,
            new EvidenceRecord(claim, new String[0], calls, "use compute"),
            null),
        1);
  }

  private static Run runOf(Finding... findings) {
    return new Run(
        new Tool("1", "fasttrack", "17"), Findings.merge(List.of(findings)), Coverage.NONE);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"POSSIBLE_DEADLOCK", "PREDICTED_DEADLOCK", "ACTUAL_DEADLOCK", "CHECK_THEN_ACT"})
  void everyFormatHasEveryStep(Claim claim) throws Exception {
    Run run = runOf(finding(claim));
    Finding finding = run.findings().get(0);
    ReportFolder.write(run, FailurePolicy.ALL, SourceRoots.of(List.of(), directory), directory);
    SessionWriter.write(run, directory.resolve("session"));

    assertThat(SessionReader.read(directory.resolve("session")).run()).isEqualTo(run);
    assertThat(JsonInput.read(directory.resolve("redflag.json"))).isEqualTo(run);
    List<String> texts = new ArrayList<>(List.of(FindingExplanation.of(run, finding.id())));
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file :
          files.filter(f -> f.toString().matches(".*(index.html|\\.sarif|\\.xml)")).toList()) {
        texts.add(Files.readString(file));
      }
    }
    assertThat(texts)
        .hasSize(4)
        .allSatisfy(
            text ->
                assertThat(text)
                    .contains(finding.id())
                    .containsIgnoringCase(finding.kind().noun())
                    .contains(
                        Evidence.of(finding).steps().stream().map(Evidence.Step::place).toList()));
  }

  @Test
  void jsonHasTheDocumentedKeys() throws IOException {
    StringWriter text = new StringWriter();
    JsonReport.write(runOf(finding(Claim.POSSIBLE_DEADLOCK), finding(Claim.CHECK_THEN_ACT)), text);
    JsonObject root = JsonParser.parseString(text.toString()).getAsJsonObject();
    JsonObject deadlock = root.getAsJsonArray("deadlocks").get(0).getAsJsonObject();

    assertThat(root.getAsJsonArray("findings")).isEmpty();
    assertThat(deadlock.get("confidence").getAsString()).isEqualTo("possible");
    assertThat(deadlock.getAsJsonArray("locks")).hasSize(2);
    assertThat(deadlock.getAsJsonArray("threads").get(0).getAsJsonObject().keySet())
        .contains("name", "holds", "wants", "stack");
    assertThat(root.getAsJsonArray("atomicity").get(0).getAsJsonObject().keySet())
        .contains("id", "variable", "check", "act", "other");
  }

  @Test
  void aDeadlockKeepsItsIdWhenItHappens() {
    assertThat(runOf(finding(Claim.POSSIBLE_DEADLOCK), finding(Claim.ACTUAL_DEADLOCK)).findings())
        .singleElement()
        .matches(f -> Evidence.of(f).occurred());
  }

  @Test
  void aBaselineCoversThemAndLinesAboutVariablesDoNot() throws Exception {
    List<Finding> findings =
        List.of(finding(Claim.POSSIBLE_DEADLOCK), finding(Claim.CHECK_THEN_ACT));
    Path baseline = Files.writeString(directory.resolve("baseline"), Baseline.of(findings));
    Path races = Files.writeString(directory.resolve("races"), "Field *\nClass *\nObject *\n");

    assertThat(baseline)
        .content()
        .contains(
            "Deadlock com.acme.Bank.balance+com.acme.Bank.book", "Atomicity com.acme.Bank.open");
    assertThat(
            findings.stream()
                .map(
                    Suppressions.read(new Suppressions.Sources(List.of(), baseline, false))::apply))
        .allMatch(Finding::known);
    assertThat(findings.stream().map(Suppressions.read(List.of(races))::apply))
        .noneMatch(Finding::suppressed);
  }
}
