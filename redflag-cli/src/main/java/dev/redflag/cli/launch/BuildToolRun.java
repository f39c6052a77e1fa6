package dev.redflag.cli.launch;

import dev.redflag.report.session.BuildToolMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** What the launcher does for a command that runs Maven or Gradle. */
@NullMarked
final class BuildToolRun {
  private static final Pattern GRADLE = Pattern.compile("(.*[/\\\\])?gradlew?(\\.bat)?");
  private static final int STOP_SECONDS = 10;

  private static final String RERUN_TESTS =
      """
      allprojects {
        tasks.withType(Test).configureEach {
          doNotTrackState('Redflag checks a test only if it runs')
        }
      }
      """;

  private BuildToolRun() {}

  /**
   * Returns the command to run. Gradle is made to run tests that it considers up to date.
   *
   * @param directory the launcher's temporary directory
   */
  static List<String> prepare(List<String> command, Path directory) throws IOException {
    if (!isGradle(command)) {
      return command;
    }
    Path script = Files.writeString(directory.resolve("rerun-tests.init.gradle"), RERUN_TESTS);
    List<String> changed = new ArrayList<>(command);
    changed.addAll(1, List.of("--init-script", script.toString()));
    return changed;
  }

  static boolean isGradle(List<String> command) {
    return GRADLE.matcher(command.get(0)).matches();
  }

  /** Keeps Gradle from using a daemon, also if a script starts it. */
  static void avoidDaemons(Map<String, String> environment) {
    environment.merge(
        "GRADLE_OPTS", "-Dorg.gradle.daemon=false", (before, added) -> before + " " + added);
  }

  /**
   * Stops the daemons that this command started with the agent. They would pass the agent on to
   * later builds.
   *
   * @return true if the command ran a build tool
   */
  static boolean stopDaemons(Path directory) throws IOException, InterruptedException {
    List<BuildToolMark> marks = BuildToolMark.readAll(directory);
    for (BuildToolMark mark : marks) {
      Optional<ProcessHandle> process = mark.process();
      if (mark.role() == BuildToolMark.Role.DAEMON && process.isPresent()) {
        stop(process.get());
      }
    }
    return !marks.isEmpty();
  }

  private static void stop(ProcessHandle daemon) throws InterruptedException {
    daemon.destroy();
    try {
      daemon.onExit().get(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      daemon.destroyForcibly();
    }
  }
}
