package dev.redflag.cli.command;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.cli.launch.ExploredCommand;
import dev.redflag.cli.launch.Launch;
import dev.redflag.cli.status.CommandException;
import dev.redflag.cli.status.ExitStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code redflag explore}: runs a program or a build's tests under many schedules. */
@Command(
    name = "explore",
    header = "Runs a program or a build's tests under many schedules.",
    description = {
      "Threads run one at a time, in another order each time, with the race detector on. The first schedule that fails is shrunk, printed and saved for replay.",
      ""
    },
    customSynopsis = "redflag explore [OPTIONS] -- COMMAND [ARG...]",
    sortOptions = false,
    footer = {
      "",
      "Examples:",
      "  redflag explore -- java -ea -cp classes com.acme.Main",
      "  redflag explore --replay Main-4f2a.schedule -- java -ea -cp classes com.acme.Main",
      "  redflag explore --for 30s -- mvn test"
    },
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      " 0:every schedule passed, and no finding fails the run",
      "66:a schedule failed or has a finding (see --exit-code)",
      "64:usage error",
      "65:an input file is damaged",
      "69:nothing could be explored or replayed",
      "70:an internal error may have lost a result"
    })
@NullMarked
final class ExploreCommand implements Callable<Integer> {
  /** The sections of the table that the help lists first. */
  private static final Set<Option.Group> FIRST =
      Set.of(Option.Group.REPETITION, Option.Group.EXPLORATION, Option.Group.LIMITS);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      hideParamSyntax = true,
      description = "The command to run, and its arguments.")
  private List<String> command = new ArrayList<>();

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new ExploreCommand());
    RunHelp.options(option -> option.isTakenBy(Frontend.EXPLORE)).stream()
        .sorted(Comparator.comparing(option -> !FIRST.contains(option.group())))
        .forEach(option -> line.getCommandSpec().addOption(RunCommand.option(option)));
    RunHelp.addHelp(line, true);
    return line.setStopAtPositional(true);
  }

  @Override
  public Integer call() throws Exception {
    Map<Option, String> given = RunCommand.given(spec);
    boolean build = ExploredCommand.isBuild(command);
    if (given.containsKey(Option.JOBS) && (build || given.containsKey(Option.REPLAY))) {
      throw new CommandException(
          ExitStatus.WRONG_USE,
          build
              ? "option 'jobs' applies to a program; let the build tool fork more test JVMs instead"
              : "option 'jobs' cannot be combined with option 'replay'");
    }
    given.putAll(ExploredCommand.options(command));
    // The JVMs of one command must share the seed that the summary prints.
    if (System.getenv(Option.SEED.variable()) == null && !given.containsKey(Option.CONFIG)) {
      given.putIfAbsent(Option.SEED, "" + ThreadLocalRandom.current().nextInt(1_000_000));
    }
    return new Launch(given, command).run();
  }
}
