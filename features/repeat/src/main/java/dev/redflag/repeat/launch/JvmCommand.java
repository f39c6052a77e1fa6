package dev.redflag.repeat.launch;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.text.Quotes;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How to start another JVM like this one. Repetitions and the workers of exploration both use it.
 *
 * @param java the executable
 * @param agent the jar of Redflag's agent
 * @param options the JVM's options, with an empty string for that agent
 */
public record JvmCommand(String java, String agent, List<String> options) {
  /** Records this JVM, with the options that a predicate accepts. */
  public static JvmCommand ofThisJvm(Predicate<String> keeps) {
    List<String> options = new ArrayList<>();
    for (String argument : JvmArguments.all()) {
      if (!JvmArguments.loadsRedflag(argument)) {
        Stream.of(argument).filter(keeps).forEach(options::add);
      } else if (!options.contains("")) {
        options.add(""); // The order of agents decides what each of them sees.
      }
    }
    if (!options.contains("")) {
      options.add("");
    }
    return new JvmCommand(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        JvmArguments.agentJar().toString(),
        options);
  }

  /** Returns this command with defaults, which its options override, and with further options. */
  public JvmCommand with(List<String> defaults, List<String> more) {
    return new JvmCommand(
        java, agent, Stream.of(defaults, options, more).flatMap(List::stream).toList());
  }

  /**
   * Returns the process, without the variables whose content is among the options already.
   *
   * @param session the private directory with the agent's options
   * @param file gets the options that are too private or too long for a command line
   * @param isStored selects those options; the class path always belongs to them
   * @param main the main class and its arguments, which options may precede
   */
  public ProcessBuilder prepare(
      Path session, Path file, Predicate<String> isStored, List<String> main) throws IOException {
    String flag = AgentFlag.of(AgentFlag.usableJar(Path.of(agent), session), session);
    List<String> words = new ArrayList<>(options);
    words.replaceAll(option -> option.isEmpty() ? flag : option);
    words.addAll(main);
    int classPath = words.indexOf("-cp");
    StringBuilder stored = new StringBuilder();
    List<String> command = new ArrayList<>(List.of(java, "@" + file));
    for (int i = 0; i < words.size(); i++) {
      boolean isClassPath = classPath >= 0 && (i == classPath || i == classPath + 1);
      if (isClassPath || (i < options.size() && isStored.test(words.get(i)))) {
        stored.append(Quotes.forArgumentFile(words.get(i))).append('\n');
      } else {
        command.add(words.get(i));
      }
    }
    Files.write(
        file,
        stored
            .toString()
            .getBytes(Charset.forName(System.getProperty("native.encoding", "UTF-8"))));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeAll(JvmArguments.VARIABLES);
    return builder;
  }
}
