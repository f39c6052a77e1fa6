package dev.redflag.cli.command;

import dev.redflag.agent.options.Frontend;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.cli.launch.FleetLauncher;
import dev.redflag.cli.launch.Launch;
import dev.redflag.cli.status.CommandException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Stack;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code redflag run}: runs a command with Redflag in every JVM that it starts. */
@Command(
    name = "run",
    header = "Runs a command with Redflag in every JVM that it starts.",
    description = {
      "",
      "Examples:",
      "  redflag run -- java -cp app.jar com.acme.Main",
      "  redflag run --fail-on project --report out -- mvn test",
      "  redflag run --only-project --suppressions races.txt -- gradle test",
      "  redflag run --mode fast -- java -jar load-test.jar",
      "",
      "Findings go to standard error as they occur, followed by a summary."
    },
    customSynopsis = "redflag run [OPTIONS] -- COMMAND [ARG...]",
    sortOptions = false,
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      " 0:the program was checked, and no finding fails the run",
      " *:the program's own status, if that is not 0",
      "66:a race was found and the program itself ended with 0 (see --exit-code)",
      "64:usage error",
      "65:an input file is damaged",
      "69:nothing was checked",
      "70:an internal error may have lost a finding"
    })
final class RunCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "COMMAND",
      hideParamSyntax = true,
      description = "The command to run, and its arguments.")
  private List<String> command;

  /** The command with the options of the option table. */
  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new RunCommand());
    RunHelp.addOptions(line, Frontend.RUN);
    for (Option ofRepeat : List.of(Option.REPEAT, Option.RESTORED_PATHS)) {
      line.getCommandSpec().addOption(option(ofRepeat).toBuilder().hidden(true).build());
    }
    RunHelp.addDetectors(line);
    return line.setStopAtPositional(true);
  }

  /** An option of the table, as the command line takes it. */
  static OptionSpec option(Option option) {
    OptionSpec.Builder builder =
        OptionSpec.builder("--" + option.key())
            .description(
                option.sentence().replace("%", "%%"),
                "Default: " + option.byDefault().replace("%", "%%"));
    if (option.type().isFlag()) {
      builder.type(boolean.class).arity("0").preprocessor(RunCommand::readFlag);
      return builder.description(option.sentence()).build();
    }
    builder.paramLabel(option.type().placeholder());
    return option.type().separator() == null
        ? builder.type(String.class).build()
        : builder.type(List.class).auxiliaryTypes(String.class).build();
  }

  /** Accepts {@code --flag=true}. In {@code --flag true}, the word would become the command. */
  @SuppressWarnings("JdkObsolete") // picocli's interface
  private static boolean readFlag(
      Stack<String> rest, CommandSpec command, ArgSpec flag, Map<String, Object> info) {
    String name = ((OptionSpec) flag).longestName();
    String word = rest.isEmpty() ? "" : rest.peek().toLowerCase(Locale.ROOT);
    boolean isBoolean = word.matches("true|on|yes|false|off|no");
    if (!"=".equals(info.get("separator"))) {
      if (isBoolean) {
        throw new ParameterException(
            command.commandLine(),
            "option '" + name + "' takes no separate value; write " + name + "=" + word);
      }
      return false;
    } else if (!isBoolean) {
      throw new ParameterException(
          command.commandLine(), "option '" + name + "' must be true or false");
    }
    rest.pop();
    flag.setValue(word.matches("true|on|yes"));
    return true;
  }

  @Override
  public Integer call() throws Exception {
    Map<Option, String> given = given();
    Map<Option, String> all = OptionReader.read(given, System::getenv);
    if (!all.containsKey(Option.STORE)) {
      if (given.containsKey(Option.PROGRAM)) {
        throw CommandException.usage("option 'program' needs option 'store'");
      }
      return new Launch(given, command).run();
    }
    for (Option option : List.of(Option.STORE, Option.PROGRAM)) {
      if (all.containsKey(option)) {
        given.put(option, all.get(option));
      }
    }
    return FleetLauncher.run(given, command, System::getenv, System.err);
  }

  private Map<Option, String> given() {
    return given(spec);
  }

  /** The options of the table that a command line gives. */
  static Map<Option, String> given(CommandSpec spec) {
    Map<Option, String> given = new EnumMap<>(Option.class);
    for (Option option : Option.values()) {
      Object value =
          spec.commandLine().getParseResult().matchedOptionValue("--" + option.key(), null);
      OptionSpec declared = spec.findOption(option.key());
      if (declared != null && option.type().isFlag()) {
        value = declared.getValue();
      }
      if (value instanceof List<?> several) {
        given.put(option, String.join(option.type().separator(), several.toArray(new String[0])));
      } else if (value != null) {
        given.put(option, value.toString());
      }
    }
    return given;
  }
}
