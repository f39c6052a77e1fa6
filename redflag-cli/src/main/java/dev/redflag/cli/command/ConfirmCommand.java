package dev.redflag.cli.command;

import dev.redflag.agent.options.Options;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.run.Run;
import dev.redflag.cli.confirm.Confirmation;
import dev.redflag.cli.confirm.FindingsFile;
import dev.redflag.cli.session.FindingExplanation;
import dev.redflag.cli.session.SessionInput;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.report.json.JsonReport;
import dev.redflag.text.Plural;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code redflag confirm}: reruns a command and tries to force its findings. */
@Command(
    name = "confirm",
    header = "Reruns a command and steers its threads to force findings.",
    description = {
      "The command runs once per finding and order: under the scheduler, and again in real time if the scheduler cannot control it. A finding that is forced becomes proved. Without ids, all open findings that are not proved yet are tried.",
      ""
    },
    customSynopsis = "redflag confirm [OPTIONS] FINDINGS [ID...] -- COMMAND [ARG...]",
    exitCodeList = {
      " 0:no finding was confirmed",
      "66:a finding was confirmed",
      "64:usage error",
      "65:the file of findings is damaged",
      "69:the command, or a finding, could not be tried"
    })
@SuppressWarnings("NullAway.Init") // picocli injects the fields
@NullMarked
final class ConfirmCommand extends Subcommand {

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write the updated findings to this file as JSON, instead of back to FINDINGS.")
  private @Nullable Path json;

  @Option(
      names = "--delay",
      paramLabel = "N",
      defaultValue = "2000",
      description = {
        "How long a thread waits for the others, in milliseconds.",
        "Default: ${DEFAULT-VALUE}"
      })
  private int delay;

  @Option(
      names = "--timeout",
      paramLabel = "N",
      defaultValue = "600",
      description = {"After how many seconds a run is killed.", "Default: ${DEFAULT-VALUE}"})
  private int timeout;

  @Parameters(
      arity = "1..*",
      paramLabel = "FINDINGS",
      hideParamSyntax = true,
      description =
          "A JSON report or session file, followed by ids or their prefixes, --, and the command.")
  private List<String> words;

  @Override
  public Integer call() throws CommandException, IOException, InterruptedException {
    List<String> arguments = spec.commandLine().getParseResult().originalArgs();
    int commandWords =
        arguments.contains("--") ? arguments.size() - arguments.indexOf("--") - 1 : 0;
    if (commandWords == 0 || commandWords >= words.size()) {
      throw CommandException.usage("name a file of findings, then --, then the command to run");
    }
    if (delay < 1 || timeout < 1) {
      throw CommandException.usage(
          "option '" + (delay < 1 ? "--delay" : "--timeout") + "' must be at least 1");
    }
    int split = words.size() - commandWords;
    Path file = Path.of(words.get(0));
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw CommandException.usage("'" + file + "' is not a regular file");
    }
    SessionInput input = new SessionInput(spec.commandLine().getErr());
    Run run = input.read(List.of(file));
    input.failIfDamaged();
    List<Finding> selected = select(run, words.subList(1, split));
    FindingsFile source = new FindingsFile(file);
    if (json != null && Files.exists(json) && Files.isSameFile(json, file)) {
      json = null;
    }
    if (json != null) {
      write(run, source); // an unusable path must not show only after all the runs
    } else if (!selected.isEmpty()) {
      source.requireUpdatable(run);
    }
    source.restoreAtExit();
    PrintWriter out = spec.commandLine().getOut();
    Confirmation confirmation =
        new Confirmation(
            words.subList(split, words.size()), delay, Duration.ofSeconds(timeout), out);
    List<Finding> findings = new ArrayList<>(run.findings());
    List<Confirmation.Result> results = new ArrayList<>();
    for (Finding finding : selected) {
      Confirmation.Result result;
      try {
        result = confirmation.confirm(finding);
      } finally {
        source.restore();
      }
      results.add(result);
      findings.set(findings.indexOf(finding), result.finding());
      if (result.confirmed() || json != null) {
        write(run.withFindings(findings), source); // at once, because the next runs may take long
      }
    }
    long confirmed = results.stream().filter(Confirmation.Result::confirmed).count();
    out.println(
        "Redflag: "
            + confirmed
            + " of "
            + Plural.of(results.size(), "finding")
            + " confirmed"
            + (confirmed == 0 ? "" : "; updated " + Objects.requireNonNullElse(json, file)));
    out.flush();
    if (confirmed > 0) {
      return Options.RACE_FOUND;
    }
    return results.stream().allMatch(Confirmation.Result::checked)
        ? ExitStatus.FINE
        : ExitStatus.NOT_ATTACHED;
  }

  private static List<Finding> select(Run run, List<String> ids) throws CommandException {
    if (ids.isEmpty()) {
      return run.findings().stream()
          .filter(f -> !f.suppressed() && f.confidence() != Finding.Confidence.PROVED)
          .toList();
    }
    Set<Finding> selected = new LinkedHashSet<>();
    for (String id : ids) {
      selected.add(FindingExplanation.find(run, id));
    }
    return List.copyOf(selected);
  }

  private void write(Run run, FindingsFile source) throws CommandException {
    try {
      if (json == null) {
        source.update(run);
      } else {
        JsonReport.write(run, json);
      }
    } catch (IOException e) {
      throw CommandException.usage(
          "cannot write the findings to '" + Objects.requireNonNullElse(json, words.get(0)) + "'");
    }
  }
}
