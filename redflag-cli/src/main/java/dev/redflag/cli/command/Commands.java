package dev.redflag.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The table of all commands. */
@NullMarked
public final class Commands {
  private static final List<String> EVERYDAY =
      List.of("run", "deep", "explain", "baseline", "doctor");

  private Commands() {}

  /**
   * Returns a command line that can run a subcommand. It has only that subcommand where possible,
   * because creating all of them takes longer than most of them run.
   */
  public static CommandLine commandLine(String name) {
    Map<String, Supplier<CommandLine>> all = subcommands();
    Supplier<CommandLine> one =
        (name.equals("help") || name.equals("completion")) ? null : all.get(name);
    CommandLine line = new CommandLine(new RedflagCommand());
    for (Supplier<CommandLine> subcommand : one == null ? all.values() : List.of(one)) {
      line.addSubcommand(subcommand.get());
    }
    line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Commands::list);
    return line;
  }

  private static String list(Help help) {
    Map<String, Help> shown = new LinkedHashMap<>(help.subcommands());
    if (RunHelp.showsAll(help)) {
      return help.commandList(shown);
    }
    shown.keySet().retainAll(EVERYDAY);
    return help.commandList(shown) + "redflag --help-all lists the other commands.\n";
  }

  /** Returns the subcommands by name, in the order of the help. */
  private static Map<String, Supplier<CommandLine>> subcommands() {
    Map<String, Supplier<CommandLine>> all = new LinkedHashMap<>();
    all.put("run", RunCommand::commandLine);
    all.put("deep", DeepCommand::commandLine);
    all.put("scan", () -> new CommandLine(new ScanCommand()));
    all.put("explore", ExploreCommand::commandLine);
    all.put("replay", () -> new CommandLine(new ReplayCommand()));
    all.put("confirm", () -> new CommandLine(new ConfirmCommand()));
    all.put("report", () -> new CommandLine(new ReportCommand()));
    all.put("merge", () -> new CommandLine(new MergeCommand()));
    all.put("explain", () -> new CommandLine(new ExplainCommand()));
    all.put("baseline", () -> new CommandLine(new BaselineCommand()));
    all.put("pairs", () -> new CommandLine(new PairsCommand()));
    all.put("fleet", () -> new CommandLine(new FleetCommand()));
    all.put("dump", () -> new CommandLine(new DumpCommand()));
    all.put("attach", AttachCommand::commandLine);
    all.put("doctor", () -> new CommandLine(new DoctorCommand()));
    all.put("completion", () -> new CommandLine(new CompletionCommand()));
    all.put("help", () -> new CommandLine(new HelpCommand()));
    return all;
  }
}
