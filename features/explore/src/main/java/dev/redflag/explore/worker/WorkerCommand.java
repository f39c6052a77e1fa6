package dev.redflag.explore.worker;

import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.repeat.launch.JvmArguments;
import dev.redflag.repeat.launch.JvmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How to start a JVM like this one, without what only one JVM may have.
 *
 * @param options the agent's options in this JVM
 * @param main the JVM options and the words that follow them in the command
 * @param properties the system properties to set once the agent has started
 * @param input what the program reads from its standard input
 */
@SuppressWarnings("ArrayRecordComponent") // It is never compared.
public record WorkerCommand(
    Map<Option, String> options,
    BuildLayout layout,
    List<String> main,
    Map<String, String> properties,
    byte[] input) {

  private static final Pattern PATH_ARGUMENT =
      Pattern.compile("(?s)--(module-path|patch-module)=.*");

  /** The system properties that the JDK may read before a worker gets its first request. */
  private static final Pattern EARLY_PROPERTY =
      Pattern.compile(
          "(?s)-D(java|jdk|sun|com\\.sun|file|user|os|native|line|std(in|out|err))\\..*");

  private static final Set<Option> OWN_OPTIONS =
      Set.of(
          Option.JSON,
          Option.RECORD,
          Option.SESSION,
          Option.REPORT,
          Option.HALT_ON_RACE,
          Option.MBEAN,
          Option.STATS,
          Option.VERBOSE,
          Option.JOBS,
          Option.DISABLED_TESTS,
          Option.BACKGROUND_REPORTS);

  /** Returns this command for a worker whose reads may be stale. */
  public WorkerCommand withWeakMemory() {
    Map<Option, String> more = new HashMap<>(options);
    more.put(Option.WEAK_MEMORY, "true");
    return new WorkerCommand(more, layout, main, properties, input);
  }

  /** Writes the worker's settings, and returns its process. */
  ProcessBuilder prepare(WorkerDirectory directory) throws IOException {
    Map<Option, String> texts = new EnumMap<>(Option.class);
    texts.putAll(options);
    texts.keySet().removeAll(OWN_OPTIONS);
    texts.putAll(Map.of(Option.WORKER, "true", Option.QUIET, "true", Option.FAIL_TESTS, "false"));
    OptionReader.writeSession(texts, directory.path());
    new BuildLayout(layout.outputs(), null).writeTo(directory.path());

    Files.write(directory.input(), input);
    Files.createDirectory(directory.temporary());
    // A file has room for paths that are too long for a command line. No other argument is stored.
    ProcessBuilder builder =
        command(directory)
            .prepare(
                directory.path(), directory.arguments(), PATH_ARGUMENT.asMatchPredicate(), main);
    builder.environment().keySet().removeIf(WorkerCommand::isOption);
    return builder.redirectErrorStream(true).redirectOutput(directory.log().toFile());
  }

  /** Returns the system properties that the worker gets through its standard input. */
  Map<String, String> allProperties() {
    Map<String, String> all = new HashMap<>();
    for (String argument : JvmArguments.all()) {
      if (argument.startsWith("-D")
          && JvmArguments.isShared(argument)
          && !EARLY_PROPERTY.matcher(argument).matches()) {
        String[] parts = argument.substring("-D".length()).split("=", 2);
        all.put(parts[0], parts.length == 2 ? parts[1] : "");
      }
    }
    all.putAll(properties);
    all.remove("java.io.tmpdir");
    return all;
  }

  private static boolean isOption(String variable) {
    return Stream.of(Option.values()).anyMatch(option -> option.variable().equals(variable));
  }

  private static JvmCommand command(WorkerDirectory directory) {
    // A command line is public, so it holds the project's properties only if an agent may read
    // them.
    boolean hasOtherAgent =
        JvmArguments.all().stream()
            .filter(JvmArguments::isShared)
            .anyMatch(
                argument ->
                    argument.startsWith("-javaagent:") && !JvmArguments.loadsRedflag(argument));
    Predicate<String> canWait =
        option ->
            option.startsWith("-D") && !hasOtherAgent && !EARLY_PROPERTY.matcher(option).matches();
    return JvmCommand.ofThisJvm(canWait.negate().and(JvmArguments::isShared))
        .with(
            List.of("-XX:TieredStopAtLevel=1"), // A search is too short for C2 to pay off.
            List.of(
                "-Djava.io.tmpdir=" + directory.temporary(),
                "-Djdk.attach.allowAttachSelf=true", // Mockito then starts no child process.
                "-XX:+PerfDisableSharedMem")); // A killed JVM would leave its arguments in that
    // file.
  }
}
