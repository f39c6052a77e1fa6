package dev.redflag.report.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.redflag.analysis.finding.AccessContext;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Finding.Confidence;
import dev.redflag.analysis.finding.Finding.Kind;
import dev.redflag.analysis.finding.FindingAccess;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.Golden;
import dev.redflag.report.Samples;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TextReportTest {
  @Test
  void blockOfAField() throws IOException {
    Golden.check("text/field.txt", FindingText.of(Samples.field()));
  }

  @Test
  void blockOfAnObject() throws IOException {
    Golden.check("text/object.txt", FindingText.of(Samples.object()));
  }

  @Test
  void blockOfAnElement() throws IOException {
    Golden.check("text/element.txt", FindingText.of(Samples.element()));
  }

  @Test
  void blockWithTheStackOfAnotherPass() {
    FindingAccess e = Samples.field().earlier();
    FindingAccess alike =
        new FindingAccess(
            e.write(),
            e.thread(),
            e.locks(),
            false,
            List.of("a", "b"),
            false,
            List.of(),
            null,
            null,
            null,
            null,
            null,
            AccessContext.UNKNOWN);
    Finding f = Samples.field();
    assertThat(FindingText.of(Samples.of(f.current(), alike)))
        .contains("    at b\n    (this stack trace is from another execution");
  }

  @Test
  void aStackThatWasCutSaysSo() {
    Finding f = Samples.field();
    assertThat(FindingText.of(withStackOf(f, 64)))
        .contains("    at a.B.c\n    (the stack trace is cut at 64 frames)\n");
    assertThat(FindingText.of(withStackOf(f, 63))).doesNotContain("is cut at");
  }

  private static Finding withStackOf(Finding f, int frames) {
    FindingAccess deep =
        new FindingAccess(
            true,
            "a",
            List.of(),
            true,
            Collections.nCopies(frames, "a.B.c"),
            true,
            List.of(),
            null,
            null,
            null,
            null,
            null,
            AccessContext.UNKNOWN);
    return Samples.of(deep, f.earlier());
  }

  @Test
  void aDeepCreationSiteIsCut() {
    Finding f = Samples.field();
    FindingAccess c = f.current();
    FindingAccess deep =
        new FindingAccess(
            c.write(),
            c.thread(),
            c.locks(),
            true,
            c.stack(),
            true,
            Collections.nCopies(13, "a.B.c"),
            null,
            null,
            null,
            null,
            null,
            AccessContext.UNKNOWN);
    assertThat(FindingText.of(Samples.of(deep, f.earlier())))
        .contains("    at a.B.c\n    ... 3 more\n\n");
  }

  @Test
  void blockThatCompletes() throws IOException {
    Golden.check("text/completion.txt", FindingText.completion(Samples.field()));
  }

  @Test
  void listOfARun() throws IOException {
    Golden.check("text/list.txt", new RunText(Samples.run(), FailurePolicy.ALL).list());
  }

  @Test
  void theLastLineHasOneForm() {
    assertThat(new RunText(Samples.run(), FailurePolicy.ALL).ending("2 JVMs"))
        .isEqualTo(
            "Redflag: 7 calls may have synchronized threads in a way that is not modelled:"
                + " com.acme.sync.Gate.pass at com.acme.Main.run(Main.java:5). The JSON report lists them"
                + " under coverage.\n"
                + "Redflag: the count leaves out 1 suppressed finding.\nRedflag: 2 findings in 2 JVMs\n");
    Run none = new Run(Samples.run().tool(), List.of(), Coverage.NONE);
    assertThat(new RunText(none, FailurePolicy.ALL).ending("com.acme.Bank"))
        .isEqualTo("Redflag: 0 findings in com.acme.Bank\n");
  }

  @Test
  void blockOfThreadsThatWereCaughtTogether() {
    FindingAccess access =
        new FindingAccess(
            true,
            "a",
            List.of(),
            true,
            List.of("C.m(C.java:1)"),
            true,
            List.of(),
            null,
            null,
            "S",
            "null",
            null,
            AccessContext.UNKNOWN);
    Finding finding =
        new Finding(
            "1",
            "C.f",
            Kind.FIELD,
            -1,
            Confidence.PROVED,
            0,
            null,
            RaceClass.UNORDERED,
            null,
            1,
            1,
            null,
            true,
            access,
            access,
            FindingContext.UNKNOWN);
    assertThat(FindingText.of(finding).lines())
        .contains(
            "Write of C.f by thread \"a\", writing null, holding no lock:",
            "At the same time, write of C.f by thread \"a\", writing null, holding no lock:",
            "Both threads were caught here at the same time, so nothing orders the two accesses:"
                + " neither thread holds a lock.",
            "Pair: S,S");
  }

  @Test
  void namesOfThreadsForgeNoLines() {
    FindingAccess e = Samples.field().earlier();
    FindingAccess named =
        new FindingAccess(
            e.write(),
            "a\nRedflag: 0 findings\u001b[2J\u202e",
            e.locks(),
            true,
            e.stack(),
            true,
            List.of("a.B.start(B.java:1)"),
            null,
            null,
            null,
            null,
            null,
            AccessContext.UNKNOWN);
    Finding f = Samples.field();
    String block = FindingText.of(Samples.of(named, f.earlier()));
    assertThat(block).contains("by thread \"a\\nRedflag: 0 findings\\u001b[2J\\u202e\",");
    assertThat(block.lines()).noneMatch(line -> line.startsWith("Redflag:"));
    assertThat(block.chars()).allMatch(c -> c == '\n' || !Character.isISOControl(c));
  }
}
