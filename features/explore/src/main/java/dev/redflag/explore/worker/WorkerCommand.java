package dev.redflag.explore.worker;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionReader;
import dev.redflag.launch.JvmArguments;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import jdk.internal.misc.VM;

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
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    // A file has room for paths that are too long for a command line. No other argument is stored.
    StringBuilder paths = new StringBuilder();
    command.add("@" + directory.arguments());
    List<String> arguments = arguments(directory);
    int classPath =
        main.indexOf("-cp") < 0 ? -1 : arguments.size() - main.size() + main.indexOf("-cp");
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      boolean ofJvm = i < arguments.size() - main.size();
      if ((classPath >= 0 && (i == classPath || i == classPath + 1))
          || (ofJvm && PATH_ARGUMENT.matcher(argument).matches())) {
        paths.append(JvmArguments.quoted(argument)).append('\n');
      } else {
        command.add(argument);
      }
    }
    Charset charset = Charset.forName(System.getProperty("native.encoding"));
    Files.write(directory.arguments(), paths.toString().getBytes(charset));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder
        .environment()
        .keySet()
        .removeIf(name -> JvmArguments.VARIABLES.contains(name) || isOption(name));
    return builder.redirectErrorStream(true).redirectOutput(directory.log().toFile());
  }

  /** Returns the system properties that the worker gets through its standard input. */
  Map<String, String> allProperties() {
    Map<String, String> all = new HashMap<>();
    for (String argument : VM.getRuntimeArguments()) {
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

  private List<String> arguments(WorkerDirectory directory) throws IOException {
    Path agent = JvmArguments.agentJar();
    // A search is too short for C2 to pay off. This comes first, so that the user's flags win.
    List<String> arguments = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
    String flag = AgentFlag.of(AgentFlag.usableJar(agent, directory.path()), directory.path());
    // A command line is public, so it holds the project's properties only if an agent may read
    // them.
    boolean hasOtherAgent =
        Stream.of(VM.getRuntimeArguments())
            .filter(JvmArguments::isShared)
            .anyMatch(
                argument ->
                    argument.startsWith("-javaagent:") && !JvmArguments.loadsRedflag(argument));
    for (String argument : VM.getRuntimeArguments()) {
      boolean canWait =
          argument.startsWith("-D")
              && !hasOtherAgent
              && !EARLY_PROPERTY.matcher(argument).matches();
      boolean redflag = JvmArguments.loadsRedflag(argument);
      if (redflag && !arguments.contains(flag)) {
        arguments.add(flag); // The order of agents decides what each of them sees.
      } else if (!redflag && !canWait && JvmArguments.isShared(argument)) {
        arguments.add(argument);
      }
    }
    if (!arguments.contains(flag)) {
      arguments.add(flag);
    }
    arguments.add("-Djava.io.tmpdir=" + directory.temporary());
    arguments.add("-Djdk.attach.allowAttachSelf=true"); // Mockito then starts no child process.
    arguments.add(
        "-XX:+PerfDisableSharedMem"); // A killed JVM would leave its arguments in that file.
    arguments.addAll(main);
    return arguments;
  }
}
