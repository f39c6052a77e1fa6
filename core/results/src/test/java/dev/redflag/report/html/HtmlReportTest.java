package dev.redflag.report.html;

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
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.report.Golden;
import dev.redflag.report.Samples;
import dev.redflag.report.source.SourceRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HtmlReportTest {
  @TempDir Path folder;

  private String page(Run run, String name) throws IOException {
    HtmlReport.write(run, FailurePolicy.ALL, SourceRoots.NONE, folder);
    return Files.readString(folder.resolve(name));
  }

  private static Finding on(String field) {
    Finding f = Samples.field();
    return new Finding(
        field,
        "a.B." + field,
        Kind.FIELD,
        -1,
        f.confidence(),
        0,
        null,
        f.raceClass(),
        null,
        1,
        1,
        null,
        false,
        f.current(),
        f.earlier(),
        FindingContext.UNKNOWN);
  }

  @Test
  void sameAsTheGoldenFiles() throws IOException {
    Golden.check("run.html", page(Samples.run(), "index.html"));
  }

  @Test
  void coverageIsAPageOfItsOwn() throws IOException {
    Golden.check("coverage.html", page(Samples.run(), "coverage.html"));
  }

  @Test
  void namesEveryFindingAndTakesNothingFromElsewhere() throws IOException {
    String page = page(Samples.run(), "index.html");
    for (Finding f : Samples.run().findings()) {
      assertThat(page).contains("id=\"" + f.id() + "\"");
    }
    assertThat(page).doesNotContain("http:").doesNotContain("https:").doesNotContain("src=");
  }

  @Test
  void aRunWithoutFindingsSaysSo() throws IOException {
    Run samples = Samples.run();
    assertThat(page(new Run(samples.tool(), List.of(), samples.coverage()), "index.html"))
        .contains("<h1>Redflag: passed</h1>", "This run passes")
        .doesNotContain("<script");
  }

  @Test
  void manyFindingsAreOnSeveralPagesThatNameEachOther() throws IOException {
    List<Finding> many = new ArrayList<>();
    for (int i = 1; i <= 2_001; i++) {
      many.add(on("v" + i).withRank(i));
    }
    Run samples = Samples.run();
    String first = page(new Run(samples.tool(), many, samples.coverage()), "index.html");
    assertThat(first).contains("<a href=\"findings-3.html\">results 2001 to 2001</a>");
    assertThat(first.split("<details class=\"result\"", -1)).hasSize(1_001);
    assertThat(Files.readString(folder.resolve("findings-3.html")))
        .contains("<b aria-current=\"page\">results 2001 to 2001</b>", ">2001. <code>")
        .contains("<a href=\"index.html\">results 1 to 1000</a>");
  }

  @Test
  void ofVeryManyTheMostImportantAreShownAndThatIsSaid() throws IOException {
    Run samples = Samples.run();
    List<Finding> many = IntStream.range(0, 5_001).mapToObj(i -> on("v" + i)).toList();
    String first = page(new Run(samples.tool(), many, samples.coverage()), "index.html");
    assertThat(first).contains("The pages show the 5000 most important of 5001 results");
    assertThat(folder.resolve("findings-5.html")).exists();
    assertThat(folder.resolve("findings-6.html")).doesNotExist();
  }

  @Test
  void aBrokenRunSaysSoFirst() throws IOException {
    Run broken =
        Samples.run().withFindings(List.of()).withNotice(Notice.Kind.INCOMPLETE, "a step broke");
    assertThat(page(broken, "index.html"))
        .containsSubsequence(
            "<h1>Redflag: the run is incomplete</h1>",
            "This run fails",
            "a step broke",
            "</header>");
  }

  @Test
  void suppressedFindingsStartCollapsed() throws IOException {
    var suppressed = Samples.run().findings().stream().filter(Finding::suppressed).toList();
    assertThat(page(Samples.run().withFindings(suppressed), "index.html"))
        .contains("<details class=\"result\"")
        .doesNotContainPattern("<details class=\"result\"[^>]* open>");
  }

  @Test
  void whatTheProgramNamesIsNoMarkup() throws IOException {
    FindingAccess access =
        new FindingAccess(
            true,
            "<img src=x> & \"co\"",
            List.of(),
            true,
            List.of("a.B.<init>(B.java:3)"),
            true,
            List.of(),
            null,
            null,
            null,
            null,
            null,
            AccessContext.UNKNOWN);
    Finding finding =
        new Finding(
            "00000000000000f9",
            "a.B.<odd>",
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
            false,
            access,
            access,
            FindingContext.UNKNOWN);
    Run samples = Samples.run();
    Run run = new Run(samples.tool(), List.of(finding), samples.coverage());
    assertThat(page(run, "index.html"))
        .contains("a.B.&lt;init&gt;(B.java:3)", "a.B.&lt;odd&gt;")
        .contains("&lt;img src=x&gt; &amp; &quot;co&quot;")
        .doesNotContain("<init>")
        .doesNotContain("<odd>")
        .doesNotContain("<img");
  }

  @Test
  void theHeadingCountsOnlyWhatFailsTheRun() throws IOException {
    Finding own = on("own");
    Finding foreign =
        on("foreign")
            .withContext(
                new FindingContext(
                    FindingContext.Origin.DEPENDENCY, "lib.jar", null, List.of(), null, null));
    HtmlReport.write(
        Samples.run().withFindings(List.of(own, foreign)),
        FailurePolicy.PROJECT,
        SourceRoots.NONE,
        folder);
    assertThat(folder.resolve("index.html"))
        .content()
        .contains("1 data race</h1>", "<b>1</b> fails the run", "<b>1</b> does not fail the run");
    HtmlReport.write(
        Samples.run().withFindings(List.of(foreign)),
        FailurePolicy.PROJECT,
        SourceRoots.NONE,
        folder);
    assertThat(folder.resolve("index.html"))
        .content()
        .contains("passed</h1>", "<b>1</b> does not fail the run");
  }

  @Test
  void manyWarningsAreFoldedButAFaultIsNot() throws IOException {
    Run run = Samples.run().withNotices(List.of());
    for (int i = 1; i <= 5; i++) {
      run = run.withNotice(Notice.Kind.WARNING, "warning " + i);
    }

    assertThat(page(run.withNotice(Notice.Kind.INCOMPLETE, "a step broke"), "index.html"))
        .containsSubsequence(
            "Note: a step broke", "Note: warning 3", "More notes: 2", "warning 4", "warning 5");
  }

  @Test
  void unsharedClassesAreListedOnlyIfOneIsWrittenForSeveralThreads() throws IOException {
    String label = "Written for several threads, but never shared";

    assertThat(page(withOneClass(true), "index.html")).contains(label);
    assertThat(page(withOneClass(false), "index.html")).doesNotContain(label);
  }

  private static Run withOneClass(boolean synchronizes) {
    Sharing.ProjectClass type =
        new Sharing.ProjectClass("a.B", synchronizes, false, Map.of(), List.of(), "", List.of());
    Sharing sharing = new Sharing(1, 0, 0, List.of(type), null, null);
    return new Run(Samples.run().tool(), List.of(), Coverage.NONE.withSharing(sharing));
  }

  @Test
  void aLongWarningIsFoldedButALongFaultIsNot() throws IOException {
    String tests = "OrdersTest#pays, ".repeat(100);
    Run run =
        Samples.run()
            .withNotices(
                List.of(
                    new Notice(Notice.Kind.WARNING, "not reached: " + tests),
                    new Notice(Notice.Kind.INCOMPLETE, "broken: " + tests)));

    assertThat(page(run, "index.html"))
        .containsSubsequence("Note: broken: " + tests, "More notes: 1", "not reached: " + tests);
  }
}
