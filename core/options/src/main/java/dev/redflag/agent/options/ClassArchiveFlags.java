package dev.redflag.agent.options;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the JVM flags that write or require a class archive. With an agent, they stop the JVM
 * before the agent can say anything, and the JVM's own message does not name them. The training run
 * of an AOT cache starts, but crashes when it archives the instrumented classes.
 */
@NullMarked
public final class ClassArchiveFlags {
  private static final Pattern FLAG =
      Pattern.compile(
          "-XX:(AOTMode=on|ArchiveClassesAtExit|\\+AutoCreateSharedArchive"
              + "|\\+RecordDynamicDumpInfo)\\b");

  private static final Pattern TRAINING =
      Pattern.compile("(?<![^\\s\"'=])-XX:(AOTMode=record|AOTCacheOutput)\\b");

  private static final List<String> VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JAVA_OPTS");

  private ClassArchiveFlags() {}

  /**
   * Returns why Redflag refuses a command as a training run, as a clause, or null if it is none.
   */
  public static @Nullable String refusal(List<String> command, Map<String, String> environment) {
    Matcher flag = TRAINING.matcher(textOf(command, environment));
    return flag.find()
        ? flag.group()
            + " makes this the training run of an AOT cache, which the JVM cannot record with"
            + " Redflag. Create the cache without Redflag, or remove that flag"
        : null;
  }

  /** Returns why Redflag refuses to work in a JVM with these arguments, or null. */
  public static @Nullable String refusal(String @Nullable [] jvmArguments) {
    for (int i = 0; jvmArguments != null && i < jvmArguments.length; i++) {
      if (jvmArguments[i].startsWith("-XX:AOT")) {
        return refusal(List.of(jvmArguments), Map.of());
      }
    }
    return null;
  }

  private static String textOf(List<String> command, Map<String, String> environment) {
    List<String> texts = new ArrayList<>();
    for (String word : command) {
      texts.add(word.startsWith("@") ? contentOf(word.substring(1)) : word);
    }
    for (String variable : VARIABLES) {
      texts.add(environment.getOrDefault(variable, ""));
    }
    return String.join(" ", texts);
  }

  /** Returns a warning for each such flag in a command, its argument files or its environment. */
  public static List<String> warnings(List<String> command, Map<String, String> environment) {
    String all = textOf(command, environment);
    if (all.contains("-XX:+AllowArchivingWithJavaAgent")) {
      return List.of();
    }
    Set<String> warnings = new TreeSet<>();
    for (Matcher flag = FLAG.matcher(all); flag.find(); ) {
      warnings.add(
          "the JVM cannot start with both an agent and "
              + flag.group()
              + ". Remove that flag when you run Redflag; it only shortens the start-up.");
    }
    return List.copyOf(warnings);
  }

  private static String contentOf(String file) {
    try {
      Path path = Path.of(file);
      return Files.isRegularFile(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
    } catch (IOException | InvalidPathException e) {
      return ""; // The command reports a file that it needs and cannot read.
    }
  }
}
