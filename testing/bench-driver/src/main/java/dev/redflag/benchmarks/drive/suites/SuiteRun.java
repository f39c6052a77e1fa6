package dev.redflag.benchmarks.drive.suites;

import dev.redflag.benchmarks.ResidentMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One test JVM, measured from its start to its exit.
 *
 * @param peakKb its peak resident memory; 0 if the system has no {@code /proc}
 * @param outcomes the status of each test, by its unique id
 */
record SuiteRun(double seconds, double cpuSeconds, long peakKb, Map<String, String> outcomes) {
  private static final long POLL_MILLIS = 20;

  /** Runs a command in a network namespace that has only a loopback device. */
  static final List<String> ISOLATION =
      List.of("unshare", "-rn", "sh", "-c", "ip link set lo up && exec \"$@\"", "sh");

  /**
   * Runs a suite.
   *
   * @param java the start of the command, up to the JVM's options
   */
  static SuiteRun measure(SuiteDirectory directory, List<String> java, int timeoutSeconds)
      throws IOException, InterruptedException {
    Path log = directory.path().resolve("output.log");
    Path outcomes = directory.path().resolve("outcomes.txt");
    Files.deleteIfExists(outcomes);
    List<String> command = new ArrayList<>(java);
    command.addAll(directory.arguments(outcomes));
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .directory(directory.path().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Duration cpu = Duration.ZERO;
    long peakKb = 0;
    try {
      while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (System.nanoTime() - start > TimeUnit.SECONDS.toNanos(timeoutSeconds)) {
          throw new IOException("no end within " + timeoutSeconds + " s; see " + log);
        }
        cpu = process.info().totalCpuDuration().orElse(cpu);
        peakKb = Math.max(peakKb, ResidentMemory.peakKb(process));
      }
    } finally {
      process.destroyForcibly();
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    if (!Files.exists(outcomes) || Files.size(outcomes) == 0) {
      throw new IOException("no test ran (status " + process.exitValue() + "); see " + log);
    }
    Map<String, String> statuses = new TreeMap<>();
    for (String line : Files.readAllLines(outcomes)) {
      int space = line.indexOf(' ');
      statuses.put(line.substring(space + 1), line.substring(0, space));
    }
    return new SuiteRun(seconds, cpu.toMillis() / 1e3, peakKb, statuses);
  }
}
