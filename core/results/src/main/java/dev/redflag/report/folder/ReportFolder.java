package dev.redflag.report.folder;

import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Verdict;
import dev.redflag.report.html.HtmlReport;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.junit.JunitReport;
import dev.redflag.report.sarif.SarifReport;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.DigestMarkdown;
import dev.redflag.report.text.WellFormedWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Writes a run into a folder, as pages, as SARIF, as JSON and as JUnit XML. What else is there
 * stays.
 */
public final class ReportFolder {
  public static final String SARIF = "redflag.sarif";
  public static final String JSON = "redflag.json";
  public static final String JUNIT = "redflag-junit.xml";

  /** The answer of a search, for the summary of a CI job. */
  public static final String ANSWER = "answer.md";

  private ReportFolder() {}

  /**
   * Writes the files; makes the folder where there is none.
   *
   * @param sources where the program's source files are looked for
   */
  public static void write(Run run, FailurePolicy policy, SourceRoots sources, Path folder)
      throws IOException {
    write(run, null, Map.of(), policy, sources, folder);
  }

  /**
   * Writes the files, and starts the first page with the answer of a search, unless it is null.
   *
   * @param commands by the id of a result, the command that runs its test; an answer has its own
   */
  public static void write(
      Run run,
      Digest digest,
      Map<String, String> commands,
      FailurePolicy policy,
      SourceRoots sources,
      Path folder)
      throws IOException {
    Files.createDirectories(folder);
    JsonReport.write(run, folder.resolve(JSON));
    try (Writer out = WellFormedWriter.open(folder.resolve(SARIF))) {
      SarifReport.write(run, sources, out);
    }
    try (Writer out = WellFormedWriter.open(folder.resolve(JUNIT))) {
      JunitReport.write(run, policy, out);
    }
    if (digest != null) {
      try (Writer out = WellFormedWriter.open(folder.resolve(ANSWER))) {
        out.write(DigestMarkdown.of(Verdict.describe(run, policy), digest));
      }
    } else {
      Files.deleteIfExists(folder.resolve(ANSWER));
    }
    HtmlReport.write(run, digest, commands, policy, sources, folder);
  }

  /** Deletes the files that state a run's result, so that they cannot pass for a later run's. */
  public static void delete(Path folder) throws IOException {
    for (String name : List.of(JSON, SARIF, JUNIT, ANSWER, "index.html")) {
      Files.deleteIfExists(folder.resolve(name));
    }
  }
}
