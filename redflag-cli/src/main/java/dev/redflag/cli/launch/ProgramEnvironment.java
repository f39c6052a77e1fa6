package dev.redflag.cli.launch;

import dev.redflag.fleet.StoreAddress;
import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * The environment that the user meant for the program. The start script hides the variables with
 * JVM options from the launcher's own JVM, which would otherwise take the program's debug port or
 * refuse its garbage collector.
 */
@NullMarked
public final class ProgramEnvironment {
  private static final String HIDDEN = "REDFLAG_PROGRAM_";
  private static final List<String> VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private ProgramEnvironment() {}

  /** Returns a copy of the environment as the user set it. */
  public static Map<String, String> get() {
    Map<String, String> environment = new HashMap<>(System.getenv());
    restore(environment);
    return environment;
  }

  /** Returns a builder for the program's process. */
  static ProcessBuilder builder(List<String> command) {
    ProcessBuilder builder =
        new ProcessBuilder(
            File.separatorChar == '\\'
                ? WindowsCommand.resolve(
                    command,
                    Path.of("").toAbsolutePath(),
                    Objects.requireNonNullElse(System.getenv("PATH"), ""))
                : command);
    restore(builder.environment());
    StoreAddress.hidePassword(builder.environment());
    return builder;
  }

  private static void restore(Map<String, String> environment) {
    for (String variable : VARIABLES) {
      String value = environment.remove(HIDDEN + variable);
      if (value != null) {
        environment.put(variable, value);
      }
    }
  }
}
