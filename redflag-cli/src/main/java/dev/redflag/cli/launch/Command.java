package dev.redflag.cli.launch;

import dev.redflag.agent.options.AgentFlag;
import dev.redflag.agent.options.ClassArchiveFlags;
import dev.redflag.fleet.run.JavaCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A command, so changed that each JVM which it starts loads the agent. */
public final class Command {
  static final String TOOL_OPTIONS = "JAVA_TOOL_OPTIONS";

  private Command() {}

  /**
   * The process to start.
   *
   * @param words the user's command
   * @param flag the flag that loads the agent
   */
  static ProcessBuilder withAgent(List<String> words, String flag) {
    for (String warning : ClassArchiveFlags.warnings(words, System.getenv())) {
      System.err.println("Redflag: " + warning);
    }
    if (JavaCommand.isJava(words.get(0))) {
      List<String> changed = new ArrayList<>(words);
      changed.add(1, flag);
      return ProgramEnvironment.builder(changed);
    }
    ProcessBuilder builder = ProgramEnvironment.builder(words);
    BuildToolRun.avoidDaemons(builder.environment());
    addToolOption(builder.environment(), flag);
    return builder;
  }

  /** Appends a flag to what is there; quotes it where it has white space. */
  static void addToolOption(Map<String, String> environment, String flag) {
    String word = AgentFlag.quoted(flag);
    environment.merge(TOOL_OPTIONS, word, (before, added) -> before + " " + added);
  }
}
