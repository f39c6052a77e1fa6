package dev.redflag.cli.launch;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.analysis.run.Coverage;
import dev.redflag.analysis.run.Coverage.Unmodelled;
import dev.redflag.analysis.run.Coverage.Untouched;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.run.Tool;
import dev.redflag.cli.launch.Launch.Trial;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import dev.redflag.fleet.run.JavaCommand;
import dev.redflag.report.Version;
import dev.redflag.report.session.SessionFolder;
import dev.redflag.report.text.RunText;
import dev.redflag.text.Plural;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Finds out whether Redflag works here, and in the JVMs of a command; tells what to do. */
public final class Diagnosis {
  /** Lines of one list; more are counted. */
  private static final int LISTED = 10;

  private static final long PATIENCE_SECONDS = 60;

  private final Map<String, String> environment;
  private final PrintWriter out;

  /**
   * @param environment the variables that a command gets
   * @param out is told what is found
   */
  public Diagnosis(Map<String, String> environment, PrintWriter out) {
    this.environment = environment;
    this.out = out;
  }

  // ---- this machine -----------------------------------------------------------------------------

  /** Looks at the agent's jar, the JVMs at hand, and the variables; returns the exit status. */
  public int machine() throws CommandException, IOException, InterruptedException {
    Path agent = AgentJar.find();
    out.println("Redflag " + Version.text() + ", agent " + agent);
    int status = ExitStatus.FINE;
    for (Path java : javas()) {
      String refusal = refusal(java, agent);
      if (refusal == null) {
        out.println("  " + java + " loads the agent");
      } else {
        out.println("  " + java + " does NOT load the agent: " + refusal);
        status = ExitStatus.NOT_ATTACHED;
      }
    }
    for (String name : List.of(Command.TOOL_OPTIONS, "JDK_JAVA_OPTIONS")) {
      if (environment.get(name) != null) {
        out.println(
            "  " + name + " is set and applies to the checked JVMs: " + environment.get(name));
      }
    }
    for (Map.Entry<String, String> e : environment.entrySet()) {
      if (e.getKey().startsWith("REDFLAG_")) {
        out.println("  " + e.getKey() + "=" + e.getValue());
      }
    }
    out.flush();
    return status;
  }

  /** The java that runs this, and that which a command would find. */
  private Set<Path> javas() throws IOException {
    Set<Path> javas = new LinkedHashSet<>();
    javas.add(Path.of(System.getProperty("java.home"), "bin", "java").toRealPath());
    for (String folder : environment.getOrDefault("PATH", "").split(File.pathSeparator)) {
      Path java = Path.of(folder, "java");
      if (!folder.isEmpty() && Files.isExecutable(java)) {
        javas.add(java.toRealPath());
        break;
      }
    }
    return javas;
  }

  /** Why a JVM does not take the agent; null where it does. */
  private String refusal(Path java, Path agent) throws IOException, InterruptedException {
    Path said = Files.createTempFile("redflag", ".txt");
    try (SessionFolder session = SessionFolder.create()) {
      OptionReader.writeSession(Map.of(), session.path());
      String flag = AgentFlag.of(AgentFlag.usableJar(agent, session.path()), session.path());
      ProcessBuilder builder = new ProcessBuilder(java.toString(), flag, "-version");
      builder.environment().remove(Command.TOOL_OPTIONS);
      builder.environment().remove("JDK_JAVA_OPTIONS");
      Process process = builder.redirectErrorStream(true).redirectOutput(said.toFile()).start();
      if (!process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return "it did not end within " + PATIENCE_SECONDS + " seconds";
      }
      if (!session.jvms().isEmpty()) {
        return null;
      }
      List<String> lines = Files.readAllLines(said);
      return lines.isEmpty() ? "it ended with " + process.exitValue() : lines.get(0);
    } finally {
      Files.delete(said);
    }
  }

  // ---- a command --------------------------------------------------------------------------------

  /** Runs a command and looks at what came of it; returns the exit status. */
  public int command(List<String> words)
      throws CommandException, IOException, InterruptedException {
    Launch.Attempt attempt = new Launch(Map.of(), words).attempt();
    Trial trial = attempt.trial();
    Run run = trial.outcome().merged(new Tool(Version.text(), "", ""));
    out.println(
        "The command '" + PrintedCommand.description(words) + "' ended with " + trial.status());
    attached(trial);
    if (!trial.jvms().isEmpty()) {
      out.println("Findings: " + run.open() + ", and " + run.suppressed() + " suppressed");
      coverage(run.coverage());
      costs(attempt.costs());
      if (run.coverage().fast() == null && attempt.costs().isDominatedByAccessChecks()) {
        out.println(
            "A few sites dominate this run. With --mode fast, they stop being checked after their first executions; that costs much less and can miss races.");
      }
    }
    out.print(new RunText(run, FailurePolicy.ALL).notices());
    advise(words, trial);
    out.flush();
    return trial.jvms().isEmpty() ? ExitStatus.NOT_ATTACHED : ExitStatus.FINE;
  }

  private void attached(Trial trial) {
    List<String> lines = new ArrayList<>();
    for (SessionFolder.Jvm jvm : trial.jvms()) {
      String runs =
          jvm.command().isEmpty()
              ? "no main class"
              : PrintedCommand.description(List.of(jvm.command().split(" +")));
      lines.add("process " + jvm.pid() + ", Java " + jvm.version() + ": " + runs);
    }
    list("Attached to " + lines.size() + (lines.size() == 1 ? " JVM" : " JVMs"), lines);
  }

  private void coverage(Coverage coverage) {
    out.println(
        "Checked: "
            + coverage.classes()
            + (coverage.classes() == 1 ? " class" : " classes")
            + " outside the JDK");
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    for (Untouched u : coverage.untouched()) {
      byReason.computeIfAbsent(u.reason(), reason -> new ArrayList<>()).add(u.className());
    }
    List<String> unchecked = new ArrayList<>();
    byReason.forEach(
        (reason, names) ->
            unchecked.add(
                names.get(0)
                    + (names.size() == 1 ? "" : " and " + (names.size() - 1) + " more")
                    + ": "
                    + reason));
    list("Not checked", unchecked);
    List<String> unmodelled = new ArrayList<>();
    for (Unmodelled u : coverage.unmodelled()) {
      unmodelled.add(u.method() + ", called " + Plural.of(u.calls(), "time") + at(u.site()));
    }
    list(
        "Calls that may synchronize but are not modelled (they can cause false positives)",
        unmodelled);
    if (coverage.dropped() > 0) {
      out.println("Events dropped at a limit: " + coverage.dropped());
    }
  }

  private void costs(Costs costs) {
    out.println(costs.summary());
    if (!costs.lines().isEmpty()) {
      list("Source lines with the most expensive checks", costs.lines());
    }
  }

  private static String at(String site) {
    return site.isEmpty() ? "" : " at " + site;
  }

  private void list(String title, List<String> lines) {
    if (lines.isEmpty()) {
      out.println(title + ": none");
      return;
    }
    out.println(title + ":");
    for (String line : lines.subList(0, Math.min(LISTED, lines.size()))) {
      out.println("  " + line);
    }
    if (lines.size() > LISTED) {
      out.println("  and " + (lines.size() - LISTED) + " more");
    }
  }

  private void advise(List<String> words, Trial trial) throws CommandException {
    boolean direct = JavaCommand.isJava(words.get(0));
    if (!trial.jvms().isEmpty()) {
      if (direct) {
        out.println(
            "JVMs that this one started were not checked. To check them, put 'env' before the command.");
      }
    } else if (trial.buildTool()) {
      out.println(
          "What to do: the build tool started no test JVM with the agent. Check that tests ran, or use the Maven or Gradle plugin.");
    } else if (direct) {
      out.println("What to do: the JVM did not load the agent; its own message above says why.");
    } else {
      out.println(
          "What to do: the command started no JVM, or "
              + Command.TOOL_OPTIONS
              + " did not reach it (as with sudo, a container, or a daemon that was already running). Pass the flag to the JVM yourself: -javaagent:"
              + AgentJar.find());
    }
  }
}
