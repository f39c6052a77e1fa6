package dev.redflag.agent.boot;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the command or a plugin that this JVM runs unchecked. It needs neither the options nor
 * any other class of the agent. {@code SessionFolder} reads its file.
 */
@SuppressWarnings("RequireExplicitNullMarking") // Javac warns about NullMarked for Java 8.
public final class FailedStart {
  private static final String LAUNCH = "launch=";

  private FailedStart() {}

  /**
   * Writes the reason into the launcher's directory, if the agent's argument names one.
   *
   * @param reason a clause
   */
  public static void record(@Nullable String argument, String reason) {
    for (String option : String.valueOf(argument).split(",", -1)) {
      if (option.startsWith(LAUNCH)) {
        String directory =
            option.substring(LAUNCH.length()).replace("%2C", ",").replace("%25", "%");
        try {
          // Only "java -version" and the like may have an empty command.
          boolean isEmbedded = System.getProperty("sun.java.launcher") == null;
          String command = System.getProperty("sun.java.command", isEmbedded ? "native" : "");
          String text =
              String.join("\0", reason, command, System.getProperty("java.class.path", ""));
          File mark = File.createTempFile("jvm-", ".failed", new File(directory));
          Files.write(mark.toPath(), text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException | RuntimeException e) {
          // The launcher has ended, and the reason is printed already.
        }
      }
    }
  }
}
