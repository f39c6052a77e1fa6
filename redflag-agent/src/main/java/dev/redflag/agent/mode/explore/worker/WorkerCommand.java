package dev.redflag.agent.mode.explore.worker;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.BuildLayout;
import dev.redflag.agent.options.Option;
import dev.redflag.agent.options.OptionReader;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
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

  /** The arguments that open a port, write a file, or belong to the launch of this JVM. */
  private static final Pattern OWN_ARGUMENT =
      Pattern.compile(
          "(?s)-agentlib:jdwp.*|-Xrunjdwp.*|-Xdebug|-javaagent:[^=]*(?i:jacoco|coverage|kover|idea_rt|debugger-agent)[^/\\\\=]*(=.*)?"
              + "|-D(redflag\\.|com\\.sun\\.management\\.|jdk\\.module\\.main|java\\.io\\.tmpdir=|java\\.class\\.path=).*"
              + "|-XX:(StartFlightRecording|ArchiveClassesAtExit|\\+HeapDumpOn).*|-Xlog.*|exit|abort|vfprintf");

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

  /** The JVM has added the content of these variables to its arguments. */
  private static final Set<String> ARGUMENT_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  /** Writes the worker's settings, and returns its process. */
  ProcessBuilder prepare(WorkerDirectory directory) throws IOException {
    Map<Option, String> texts = new EnumMap<>(Option.class);
    texts.putAll(options);
    texts.keySet().removeAll(OWN_OPTIONS);
    texts.putAll(Map.of(Option.WORKER, "true", Option.QUIET, "true", Option.FAIL_TESTS, "false"));
    OptionReader.writeSession(texts, directory.path());
    new BuildLayout(layout.outputs(), null).writeTo(directory.path());
    Properties stored = new Properties();
    stored.putAll(properties);
    try (Writer out = Files.newBufferedWriter(directory.properties())) {
      stored.store(out, null);
    }
    Files.write(directory.input(), input);
    Files.createDirectory(directory.temporary());

    // A file has room for a class path that is too long for a command line.
    Path file = directory.path().resolve("arguments");
    Charset charset = Charset.forName(System.getProperty("native.encoding"));
    Files.write(file, arguments(directory).stream().map(WorkerCommand::quoted).toList(), charset);
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@" + file);
    builder
        .environment()
        .keySet()
        .removeIf(name -> ARGUMENT_VARIABLES.contains(name) || isOption(name));
    return builder.redirectErrorStream(true).redirectOutput(directory.log().toFile());
  }

  private static boolean isOption(String variable) {
    return Stream.of(Option.values()).anyMatch(option -> option.variable().equals(variable));
  }

  private List<String> arguments(WorkerDirectory directory) throws IOException {
    Path agent =
        ((AgentLoader) Objects.requireNonNull(WorkerCommand.class.getClassLoader()))
            .file()
            .toPath();
    // A search is too short for C2 to pay off. This comes first, so that the user's flags win.
    List<String> arguments = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
    String flag = AgentFlag.of(AgentFlag.usableJar(agent, directory.path()), directory.path());
    for (String argument : VM.getRuntimeArguments()) {
      boolean redflag = argument.startsWith("-javaagent:") && isRedflag(argument, agent);
      if (redflag && !arguments.contains(flag)) {
        arguments.add(flag); // The order of agents decides what each of them sees.
      } else if (!redflag && isShared(argument)) {
        arguments.add(argument);
      }
    }
    if (!arguments.contains(flag)) {
      arguments.add(flag);
    }
    arguments.add("-Djava.io.tmpdir=" + directory.temporary());
    arguments.add("-Djdk.attach.allowAttachSelf=true"); // Mockito then starts no child process.
    arguments.addAll(main);
    return arguments;
  }

  /** Returns true if a worker gets this argument of the JVM that starts it. */
  static boolean isShared(String argument) {
    return !OWN_ARGUMENT.matcher(argument).matches();
  }

  private static boolean isRedflag(String argument, Path agent) {
    String jar = argument.substring("-javaagent:".length()).split("=", 2)[0];
    return new File(jar).getName().equals(agent.toFile().getName()) || jar.endsWith("redflag.jar");
  }

  /** Quotes a word for an argument file. */
  static String quoted(String word) {
    String escaped = word.replace("\\", "\\\\").replace("\"", "\\\"");
    return '"' + escaped.replace("\n", "\\n").replace("\r", "\\r") + '"';
  }
}
