package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.GrowthShape;
import dev.redflag.benchmarks.ResidentMemory;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs each {@link GrowthShape} at one and at ten times its size, and compares time and memory. */
@NullMarked
final class GrowthBench {
  private static final int FACTOR = 10;
  private static final int LIMIT = 15;
  private static final int RUNS = 3;
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(5);

  private record Cost(double millis, double peakKb) {}

  private GrowthBench() {}

  /** Measures each shape, and returns 1 if one fails or grows too fast. */
  static int run(Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    out.println("shape          size  ms at 1x  ms at 10x   time  memory");
    List<String> names =
        Stream.of(GrowthShape.values()).map(s -> s.name().toLowerCase(Locale.ROOT)).toList();
    return Bench.forEach(names, name -> compare(name, root, out));
  }

  private static void compare(String name, Path root, PrintStream out)
      throws IOException, InterruptedException, Fork.FailedException {
    GrowthShape shape = GrowthShape.valueOf(name.toUpperCase(Locale.ROOT));
    Cost small = fastest(root, shape, shape.size());
    Cost large = fastest(root, shape, FACTOR * shape.size());
    double time = large.millis / small.millis;
    double memory = large.peakKb / small.peakKb;
    out.printf(
        Locale.ROOT,
        "%-10s %8d %9.0f %10.0f %5.1fx %6.1fx%n",
        name,
        shape.size(),
        small.millis,
        large.millis,
        time,
        memory);
    if (time > LIMIT || memory > LIMIT) {
      throw new Fork.FailedException("it grows more than " + LIMIT + " times");
    }
  }

  private static Cost fastest(Path root, GrowthShape shape, int size)
      throws IOException, InterruptedException, Fork.FailedException {
    Cost best = measure(root, shape, size);
    for (int run = 1; run < RUNS; run++) {
      Cost cost = measure(root, shape, size);
      best = cost.millis < best.millis ? cost : best;
    }
    return best;
  }

  private static Cost measure(Path root, GrowthShape shape, int size)
      throws IOException, InterruptedException, Fork.FailedException {
    Path directory = Files.createDirectories(root.resolve("testing/benchmarks/target/growth"));
    Path log = directory.resolve("output.log");
    boolean explored = shape == GrowthShape.STORY;
    String options =
        explored ? "=explore,explore-main,seed=1,schedules=1,schedule-dir=" + directory : "";
    long start = System.nanoTime();
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms32m",
                "-javaagent:" + root.resolve("redflag-agent/target/redflag.jar") + options,
                "-cp",
                root.resolve("testing/benchmarks/target/classes").toString(),
                GrowthShape.class.getName(),
                shape.name(),
                Integer.toString(size))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    long peakKb = 0;
    try {
      while (!process.waitFor(20, TimeUnit.MILLISECONDS)
          && System.nanoTime() - start < TIMEOUT_NANOS) {
        peakKb = Math.max(peakKb, ResidentMemory.peakKb(process));
      }
    } finally {
      process.destroyForcibly();
    }
    List<String> lines = Files.readAllLines(log);
    for (String line : lines) {
      if (explored && line.contains("FAILED SCHEDULE")) {
        // The story is made after the program has ended, so the whole process counts.
        return new Cost((System.nanoTime() - start) / 1e6, (double) peakKb);
      } else if (line.startsWith(GrowthShape.RESULT)) {
        return new Cost(
            Double.parseDouble(line.substring(GrowthShape.RESULT.length())), (double) peakKb);
      }
    }
    throw new Fork.FailedException("no result at size " + size + Fork.lastOf(lines));
  }
}
