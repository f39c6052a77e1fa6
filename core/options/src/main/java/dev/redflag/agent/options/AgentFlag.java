package dev.redflag.agent.options;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.NullMarked;

/** The {@code -javaagent} flag with which the launcher and the build plugins start a JVM. */
@NullMarked
public final class AgentFlag {
  private AgentFlag() {}

  /**
   * Returns a path of the agent that the JVM can read. The JVM ends the path at the first "=", so a
   * jar whose path has one is copied.
   *
   * @param directory the directory for the copy
   */
  public static Path usableJar(Path agent, Path directory) throws IOException {
    if (isUsable(agent)) {
      return agent;
    }
    if (!isUsable(directory)) {
      throw new IOException(
          "the JVM cannot load an agent from '"
              + agent
              + "' or '"
              + directory
              + "', because both paths contain '='");
    }
    return Files.copy(agent, directory.resolve("redflag.jar"), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Returns true if the JVM can load an agent from this path. */
  public static boolean isUsable(Path path) {
    return path.toString().indexOf('=') < 0;
  }

  /** Returns the flag for an agent that takes its options from a shared directory. */
  public static String of(Path agent, Path directory) {
    String escaped = directory.toString().replace("%", "%25").replace(",", "%2C");
    return "-javaagent:" + agent + "=" + Option.LAUNCH.key() + "=" + escaped;
  }

  /** Returns the path for the value of the option {@code launch}, in which commas are escaped. */
  static String unescape(String value) {
    return value.replace("%2C", ",").replace("%25", "%");
  }

  /** Quotes a flag for {@code JAVA_TOOL_OPTIONS} or Surefire's {@code argLine}, if necessary. */
  public static String quoted(String flag) {
    if (flag.chars().noneMatch(c -> Character.isWhitespace(c) || c == '\'' || c == '"')) {
      return flag;
    }
    if (flag.indexOf('\'') < 0 && flag.indexOf('"') >= 0) {
      return "'" + flag + "'";
    }
    return "\"" + flag.replace("\"", "\"'\"'\"") + "\"";
  }
}
