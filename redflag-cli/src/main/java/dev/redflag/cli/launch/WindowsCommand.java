package dev.redflag.cli.launch;

import dev.redflag.text.Quotes;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds a command as the Windows shell does. Java itself tries only the extension {@code .exe}. */
@NullMarked
final class WindowsCommand {
  private WindowsCommand() {}

  /**
   * Returns the command with the full path of its program if that is a script, such as {@code
   * mvn.cmd} or {@code gradlew.bat}.
   *
   * @param current the working directory, which is searched first
   * @param path the value of {@code PATH}
   */
  static List<String> resolve(List<String> command, Path current, String path) {
    String name = command.get(0);
    List<String> directories = new ArrayList<>(List.of(current.toString()));
    if (!name.contains("/") && !name.contains("\\")) {
      directories.addAll(Quotes.split(path, ";"));
    }
    List<String> extensions =
        name.matches("(?i).*\\.(cmd|bat)") ? List.of("") : List.of(".exe", ".bat", ".cmd");
    for (String directory : directories) {
      for (String extension : extensions) {
        File file =
            new File(name).isAbsolute()
                ? new File(name + extension)
                : new File(directory, name + extension);
        if (file.isFile()) {
          List<String> resolved = new ArrayList<>(command);
          resolved.set(
              0,
              extension.equals(".exe")
                  ? name
                  : file.toPath().toAbsolutePath().normalize().toString());
          return resolved;
        }
      }
    }
    return command;
  }
}
