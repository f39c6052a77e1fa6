package dev.redflag.benchmarks.drive.features;

import dev.redflag.benchmarks.ResidentMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a command and the processes that it starts have cost.
 *
 * @param peakKb the largest sum of the peak memory of processes that ran at the same time
 */
record TreeCost(double seconds, long peakKb) {
  private static final long POLL_MILLIS = 50;
  private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * Runs a command in a directory. Findings make it fail, so its status is ignored.
   *
   * @param evidence a pattern that the output must contain to show that the work was done
   */
  static TreeCost measure(Path directory, List<String> command, String evidence)
      throws IOException, InterruptedException {
    Path log = directory.resolve("output.log");
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    long peakKb = 0;
    try {
      while (!process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        if (System.nanoTime() - start > LIMIT_NANOS) {
          throw new IOException("no end within ten minutes; see " + log);
        }
        peakKb = Math.max(peakKb, tree(process).mapToLong(ResidentMemory::peakKb).sum());
      }
    } finally {
      tree(process).forEach(ProcessHandle::destroyForcibly);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    if (!Pattern.compile(evidence).matcher(Files.readString(log)).find()) {
      Path kept = Files.move(log, directory.resolve("failed-" + start + ".log"));
      throw new IOException("the output lacks '" + evidence + "'; see " + kept);
    }
    return new TreeCost(seconds, peakKb);
  }

  private static Stream<ProcessHandle> tree(Process process) {
    return Stream.concat(process.descendants(), Stream.of(process.toHandle()));
  }
}
