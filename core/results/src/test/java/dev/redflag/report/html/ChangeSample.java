package dev.redflag.report.html;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Sharing;
import dev.redflag.analysis.run.Twinning;
import dev.redflag.report.Samples;
import dev.redflag.report.source.SourceRoots;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A deep run of a change. One test has found all its races, and two of its methods have no test.
 */
final class ChangeSample {
  private ChangeSample() {}

  private static Finding found(Finding finding, List<String> sharedThrough, String doubt) {
    List<String> tests = List.of("a.AccountServiceTest#pays");
    return finding.withContext(
        new FindingContext(FindingContext.Origin.PROJECT, null, null, tests, null, doubt)
            .withSharedThrough(sharedThrough));
  }

  /** Writes a source and the pages into a directory. */
  static void writeReport(Path directory) throws IOException {
    Files.writeString(
        Files.createDirectories(directory.resolve("com/acme")).resolve("Account.java"),
        ("balance = " + "amount + ".repeat(12) + "0;\n").repeat(25));
    Finding suspected = found(Samples.field(), List.of(Samples.field().variable()), "A guess.");
    Twinning twins =
        new Twinning(
            true,
            9,
            6,
            List.of(new Remark("a.AccountServiceTest#pays", "it threw in the second pass")),
            List.of("a.AccountServiceTest#pays"),
            List.of(),
            List.of(),
            false,
            List.of());
    Coverage.Untouched large =
        new Coverage.Untouched("a.Parser.read(Ljava/lang/String;[[IZ)La/Tree$Node;", "too large");
    Run run =
        Samples.run()
            .withFindings(List.of(found(Samples.element(), List.of(), null), suspected))
            .withCoverage(
                new Coverage(
                    3,
                    List.of(large),
                    List.of(),
                    0,
                    null,
                    new Sharing(9, 1, 1, List.of(), null, twins)));
    List<String> sentences = List.of("It races.", "A guess.", "Fix: " + suspected.fix() + ".");
    String listed = "a.Ledger.close and 1 more";
    Digest digest =
        new Digest(
            List.of(
                new Digest.Entry(
                    Samples.element().id(), "Proved race", "", "", List.of(), "mvn test"),
                new Digest.Entry(suspected.id(), "Suspected", "", "", sentences, "mvn test")),
            List.of(),
            List.of("Twins finished 6 of 6 tests."),
            List.of("No test reaches 2 changed methods: " + listed + "."),
            Map.of(),
            Map.of(listed, List.of("a.Ledger.close", "a.Vault.<init>")));
    HtmlReport.write(
        run, digest, Map.of(), FailurePolicy.ALL, SourceRoots.of(List.of(directory)), directory);
  }
}
