package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.predict.SyntheticTrace;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Times {@code redflag replay --predict --deadlocks} on long traces, in a heap of 4 GB. */
@NullMarked
final class PredictionBench {
  private static final List<String> DEFAULT_MILLIONS = List.of("10", "100");
  private static final int TIMEOUT_SECONDS = 1_800;

  private PredictionBench() {}

  /**
   * Measures each length, and returns 1 if a replay failed or missed a race.
   *
   * @param millions the lengths of the traces, in millions of events
   */
  static int run(List<String> millions, Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    if (!millions.stream().allMatch(word -> word.matches("[1-9]\\d{0,2}"))) {
      throw new UsageException("--prediction takes only millions of events, from 1 to 999");
    }
    return Bench.forEach(
        millions.isEmpty() ? DEFAULT_MILLIONS : millions,
        length -> measure(Long.parseLong(length) * 1_000_000, root, out));
  }

  private static void measure(long wanted, Path root, PrintStream out)
      throws IOException, InterruptedException, Fork.FailedException {
    Path trace = Files.createTempFile("redflag-bench", ".std");
    trace.toFile().deleteOnExit(); // it can take gigabytes
    try {
      long events;
      try (Writer writer = Files.newBufferedWriter(trace)) {
        events = SyntheticTrace.write(wanted, writer);
      }
      Fork replay = Fork.exec(command(root, trace), TIMEOUT_SECONDS);
      List<String> lines = replay.output();
      long nanos = (long) (replay.medianMs() * 1e6);
      long predicted = lines.stream().filter(l -> l.contains("Confidence: predicted")).count();
      out.printf(
          Locale.ROOT,
          "%,d events: %.1f s, %d ns per event, %d of %d races predicted, %d lines of progress%n",
          events,
          nanos / 1e9,
          nanos / events,
          predicted,
          SyntheticTrace.HIDDEN_RACES,
          lines.stream().filter(line -> line.startsWith("redflag: replayed")).count());
      lines.stream().filter(line -> line.contains("dropped history")).forEach(out::println);
      if (predicted != SyntheticTrace.HIDDEN_RACES) {
        throw new Fork.FailedException("wrong number of predicted races" + Fork.lastOf(lines));
      }
    } finally {
      Files.deleteIfExists(trace);
    }
  }

  private static List<String> command(Path root, Path trace) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx4g", "-XX:+UseSerialGC", "-jar")); // the launcher's collector
    command.add(root.resolve("redflag-cli/target/redflag-cli.jar").toString());
    command.addAll(List.of("replay", "--predict", "--deadlocks", "--exit-code", "0"));
    command.add(trace.toString());
    return command;
  }
}
