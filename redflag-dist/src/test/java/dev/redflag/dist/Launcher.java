package dev.redflag.dist;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a command under the distribution's {@code redflag run}. */
final class Launcher {
  static final String REPORT = "races.json";

  private Launcher() {}

  static Execution run(Sample sample, Map<String, String> environment, List<String> command)
      throws IOException {
    List<String> words =
        new ArrayList<>(List.of(Distribution.command(), "run", "--json", REPORT, "--"));
    words.addAll(command);
    return Execution.of(sample.directory(), environment, words);
  }
}
