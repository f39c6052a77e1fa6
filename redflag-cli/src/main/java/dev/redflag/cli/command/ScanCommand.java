package dev.redflag.cli.command;

import static dev.redflag.agent.options.Option.EXCLUDES;
import static dev.redflag.agent.options.Option.INCLUDES;
import static dev.redflag.agent.options.Option.THREAD_SAFE;

import dev.redflag.agent.options.OptionException;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.agent.options.Options;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.suppress.SuppressionException;
import dev.redflag.analysis.suppress.SuppressionUse;
import dev.redflag.analysis.suppress.Suppressions;
import dev.redflag.cli.launch.DeepLaunch;
import dev.redflag.cli.launch.OutputFiles;
import dev.redflag.cli.launch.RecentReports;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.Version;
import dev.redflag.report.file.OutputKind;
import dev.redflag.report.folder.ReportFolder;
import dev.redflag.report.json.JsonReport;
import dev.redflag.report.source.SourceRoots;
import dev.redflag.report.text.RunText;
import dev.redflag.report.text.ScanText;
import dev.redflag.report.text.UseReport;
import dev.redflag.scan.ScanRequest;
import dev.redflag.scan.StaticScan;
import dev.redflag.scan.change.Diff;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code redflag scan}: lists candidates without running any code. */
@Command(
    name = "scan",
    header = "Lists likely races in compiled classes, without running them.",
    description = {
      "Each candidate is a variable that two threads may use without a common lock. Only a run can prove it.",
      ""
    },
    exitCodeList = {
      " 0:the classes were scanned",
      "64:usage error",
      "66:with --fail-on-candidates, there is a new candidate",
      "69:no class was read, the input is too large, or --fail-on-candidates met code that it could not scan"
    })
@NullMarked
@SuppressWarnings("NullAway.Init") // picocli injects the fields
final class ScanCommand extends Subcommand {
  @Option(names = "--json", paramLabel = "FILE", description = "Write JSON to this file.")
  private @Nullable Path json;

  @Option(
      names = {"--report", "--out"},
      paramLabel = "DIR",
      description =
          "Write an HTML report (index.html), SARIF, JSON and JUnit XML to this directory.")
  private @Nullable Path report;

  @Option(
      names = "--thread-safe",
      paramLabel = "PATTERNS",
      description = "More classes that are meant to be shared. May be repeated.")
  private List<String> threadSafe = new ArrayList<>();

  @Option(
      names = "--includes",
      paramLabel = "PATTERNS",
      description = "Check only the accesses in these packages or classes. May be repeated.")
  private List<String> includes = new ArrayList<>();

  @Option(
      names = "--excludes",
      paramLabel = "PATTERNS",
      description = "Do not check these packages, classes or nested archives. May be repeated.")
  private List<String> excludes = new ArrayList<>();

  @Option(
      names = "--class-path",
      paramLabel = "PATHS",
      description = "Dependencies, of which only annotations and supertypes are read.")
  private String classPath = "";

  @Option(
      names = "--since",
      paramLabel = "REV",
      description =
          "List only the candidates in what has changed since the merge base with this Git revision.")
  private @Nullable String since;

  @Mixin private SuppressionOptions suppressions;

  @Option(
      names = "--fail-on-candidates",
      description = "Exit with 66 if a candidate is neither suppressed nor in the baseline.")
  private boolean failOnCandidates;

  @Option(names = "--verbose", description = "Print all candidates, not only the likely ones.")
  private boolean verbose;

  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      description = "Class directories and jars. Dependencies are not needed.")
  private List<Path> paths;

  @Override
  public Integer call() throws CommandException, OptionException, SuppressionException {
    for (Path path : paths) {
      if (!Files.isReadable(path) || !(Files.isDirectory(path) || Files.isRegularFile(path))) {
        throw CommandException.usage("cannot read '" + path + "'; name a class directory or a jar");
      }
    }
    OutputFiles.checkKind(json, OutputKind.JSON);
    OutputFiles.checkReport(report);
    Run run = scanAndPrint(spec.commandLine().getOut());
    try {
      if (json != null) {
        JsonReport.write(run, json);
      }
      if (report != null) {
        ReportFolder.write(run, FailurePolicy.ALL, SourceRoots.orCurrentProject(List.of()), report);
      }
    } catch (IOException e) {
      throw CommandException.usage(
          "cannot write the report (" + e.getMessage() + "); check its path");
    }
    if (failOnCandidates && !run.openCandidates().isEmpty()) {
      return Options.RACE_FOUND;
    }
    String unchecked = ScanText.unchecked(run.scan());
    if (failOnCandidates && unchecked != null) {
      throw new CommandException(ExitStatus.NOT_ATTACHED, unchecked);
    }
    return ExitStatus.FINE;
  }

  private ScanRequest request(@Nullable Diff diff) throws OptionException, CommandException {
    Map<dev.redflag.agent.options.Option, String> given =
        new HashMap<>(
            Map.of(
                THREAD_SAFE, String.join(":", threadSafe),
                INCLUDES, String.join(":", includes),
                EXCLUDES, String.join(":", excludes)));
    given.values().removeIf(String::isEmpty);
    Options options = Options.of(OptionReader.read(given, name -> null));
    List<Path> libraries = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator, -1)) {
      if (!entry.isEmpty() && !new File(entry).exists()) {
        throw CommandException.usage("cannot read '" + entry + "' of the class path");
      } else if (!entry.isEmpty()) {
        libraries.add(Path.of(entry));
      }
    }
    return new ScanRequest(
        paths,
        libraries,
        options.twins().threadSafe(),
        options.includes(),
        options.excludes(),
        diff);
  }

  private Run scanAndPrint(PrintWriter out)
      throws CommandException, OptionException, SuppressionException {
    try (Diff diff = DeepLaunch.diffSince(since)) {
      Suppressions known = Suppressions.read(suppressions.sources());
      Run run = StaticScan.run(request(diff), known, Version.text());
      out.print(
          UseReport.text(known.uses(run).stream().filter(SuppressionUse::expired).toList(), false));
      out.print(ScanText.of(run.scan(), verbose || failOnCandidates));
      out.print(new RunText(run, FailurePolicy.ALL).notices());
      out.flush();
      RecentReports.ofUser().save(run);
      return run;
    } catch (IOException e) {
      throw new CommandException(ExitStatus.NOT_ATTACHED, e.getMessage());
    }
  }
}
