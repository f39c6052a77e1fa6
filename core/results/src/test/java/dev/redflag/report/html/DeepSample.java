package dev.redflag.report.html;

import dev.redflag.analysis.explore.Exploration;
import dev.redflag.analysis.explore.ExploredTest;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Notice;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.report.Samples;
import dev.redflag.report.source.SourceRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A deep run that has failed, with races, a failed schedule, candidates, and tests that were left
 * out.
 */
final class DeepSample {
  static final String FAILURE = "f1f1f1f1";
  static final String COMMAND = "mvn test -Dtest='GridTest#sets' -Dredflag.twins";
  static final Candidate LIKELY = candidate("a.Shelf.TITLES", null);
  static final Candidate PROVED = candidate("a.Shelf.lent", Samples.field().id());

  private DeepSample() {}

  private static Candidate candidate(String variable, String provedBy) {
    Candidate.Use use =
        new Candidate.Use(
            true, List.of(), List.of("a.Shelf.lend(Shelf.java:7)"), true, null, null, null);
    return new Candidate(
        variable,
        null,
        List.of(variable),
        null,
        RaceClass.LOST_UPDATE,
        1,
        "it is static",
        "lock it",
        use,
        use,
        null,
        provedBy,
        Set.of(Candidate.Trait.LIKELY));
  }

  private static Exploration exploration() {
    List<String> inLibrary =
        List.of("Cache.get:3 reads Cache.table", "Cache.get:4 enters a monitor");
    List<Result.Step> steps =
        List.of(
            new Result.Step(
                1,
                "one",
                "calls Cache.contains",
                "a.Coupons.redeem(Coupons.java:1)",
                false,
                2,
                inLibrary,
                null,
                List.of()),
            new Result.Step(
                2,
                "two",
                "calls Cache.add",
                "a.Coupons.redeem(Coupons.java:2)",
                true,
                0,
                List.of(),
                null,
                List.of()));
    Failure failure =
        new Failure(
            FAILURE,
            Failure.Kind.EXCEPTION,
            "a.T#t",
            "it throws",
            "",
            List.of(),
            null,
            false,
            steps,
            List.of(),
            null,
            List.of(),
            List.of(),
            false,
            Failure.Names.NONE,
            null,
            null);
    ExploredTest test =
        new ExploredTest("a.T#t", 3, 2, 0, 40, ExploredTest.Stopped.FAILURE, null, null, null);
    return Exploration.of(test, 1, List.of(failure), Map.of());
  }

  /** Writes the sources and the pages into a directory. */
  static void writeReport(Path directory) throws IOException {
    Files.createDirectories(directory.resolve("a"));
    Files.writeString(
        directory.resolve("a/Coupons.java"), "if (used.contains(code)) {\n  used.add(code);\n");
    List<String> tests = IntStream.range(0, 131).mapToObj(i -> "a.OrdersTest#pays" + i).toList();
    String listed = "OrdersTest#pays0 and 130 more";
    FindingContext doubt =
        new FindingContext(FindingContext.Origin.PROJECT, null, null, List.of(), null, "A doubt.");
    Run run =
        Samples.run()
            .withFindings(
                List.of(
                    Samples.field(),
                    Samples.object().withSuppression(Finding.BASELINE),
                    Samples.element().withContext(doubt)))
            .withExploration(exploration())
            .withScan(new Scan(3, List.of(LIKELY, PROVED), List.of(), List.of()))
            .withNotice(
                Notice.Kind.WARNING, "the time ended before " + String.join(", ", tests) + ".");
    Digest digest =
        new Digest(
            List.of(
                new Digest.Entry(
                    Samples.field().id(), "Proved race", "", "", List.of("It races."), "mvn test"),
                new Digest.Entry(FAILURE, "Harm shown", "", "", List.of("It fails."), "mvn test")),
            List.of(),
            List.of("Exploration finished 1 of 132 tests."),
            List.of("The time ended before " + listed + "."),
            Map.of(Samples.element().id(), COMMAND),
            Map.of(listed, tests));
    HtmlReport.write(
        run, digest, Map.of(), FailurePolicy.ALL, SourceRoots.of(List.of(directory)), directory);
  }
}
