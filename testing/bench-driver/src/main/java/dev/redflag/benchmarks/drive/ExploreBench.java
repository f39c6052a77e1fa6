package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.SmallPrograms;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Measures schedules per second. The time of a run with one schedule is subtracted. */
@NullMarked
final class ExploreBench {
  private static final int SCHEDULES = 5_000;
  private static final int TIMEOUT_SECONDS = 600;

  private ExploreBench() {}

  /** Measures each program, and throws if an exploration did not pass. */
  static int run(Path root, PrintStream out)
      throws IOException, InterruptedException, Fork.FailedException {
    for (String program : SmallPrograms.NAMES) {
      seconds(root, program, 1); // fills the class cache
      double start = seconds(root, program, 1);
      double rate = (SCHEDULES - 1) / (seconds(root, program, SCHEDULES) - start);
      out.printf(
          Locale.ROOT, "%s: %.0f schedules per second, after %.1f s%n", program, rate, start);
    }
    return 0;
  }

  private static double seconds(Path root, String program, int schedules)
      throws IOException, InterruptedException, Fork.FailedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command = new ArrayList<>(List.of(java, "-jar"));
    command.add(root.resolve("redflag-cli/target/redflag-cli.jar").toString());
    command.addAll(List.of("explore", "--schedules", Integer.toString(schedules), "--", java));
    command.addAll(List.of("-cp", root.resolve("testing/benchmarks/target/classes").toString()));
    command.addAll(List.of(SmallPrograms.class.getName(), program));
    return Fork.exec(command, TIMEOUT_SECONDS).medianMs() / 1e3;
  }
}
