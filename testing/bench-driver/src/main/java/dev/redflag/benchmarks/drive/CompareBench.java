package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.Measurement;
import dev.redflag.benchmarks.load.TimeSlices;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * Compares settings or builds of the agent on whole processes that run in {@link TimeSlices}. Times
 * are relative to the first setting. With {@code --steady}, they are the CPU time per round after a
 * warm-up.
 */
@NullMarked
public final class CompareBench {
  private record Variant(String label, Path agent, DetectorSpec detector) {}

  private record Result(long nanos, long peakKb) {}

  private CompareBench() {}

  /** Prints a row for each program and variant, and returns the exit status. */
  static int run(List<String> words, Path root, PrintStream out)
      throws InterruptedException, UsageException {
    List<String> rest = new ArrayList<>(words);
    List<Path> builds = takeBuilds(rest);
    boolean steady = rest.remove("--steady");
    if (steady) {
      rest.addAll(0, List.of("--warm-up", "20000"));
    }
    BenchOptions given = WholeBench.options(rest, root);
    List<Variant> variants = new ArrayList<>();
    given.detectors().forEach(d -> variants.add(new Variant(d.label(), given.agent(), d)));
    builds.forEach(jar -> variants.add(new Variant(jar.toString(), jar, given.detectors().get(0))));
    BenchOptions options =
        steady ? WholeBench.options(stretch(rest, given, variants.size()), root) : given;
    try {
      for (String program : options.kernels()) {
        List<String> rounds =
            steady ? List.of() : List.of(Fork.ROUNDS_FLAG + WholeBench.calibrate(options, program));
        List<long[]> forks = new ArrayList<>();
        long[] peakKb = new long[variants.size()];
        for (int fork = 0; fork < options.forks(); fork++) {
          List<Result> results = measure(options, program, rounds, variants);
          forks.add(results.stream().mapToLong(Result::nanos).toArray());
          Arrays.setAll(peakKb, i -> Math.max(peakKb[i], results.get(i).peakKb()));
        }
        for (int i = 0; i < variants.size(); i++) {
          String memory = steady ? "  " + (peakKb[i] >> 10) + " MB" : "";
          out.printf(
              "%-12s %s%s  %s%n", program, summarize(forks, i), memory, variants.get(i).label());
        }
      }
      return 0;
    } catch (IOException | Fork.FailedException e) {
      System.err.println(
          "bench: " + e.getMessage() + "; '--whole' shows the output of a JVM that fails");
      return 1;
    }
  }

  /** Removes each {@code --against JAR} from the words, and returns the jars. */
  public static List<Path> takeBuilds(List<String> words) throws UsageException {
    List<Path> builds = new ArrayList<>();
    for (int at = words.indexOf("--against"); at >= 0; at = words.indexOf("--against")) {
      words.remove(at);
      if (at == words.size() || !Files.isRegularFile(Path.of(words.get(at)))) {
        throw new UsageException("--against needs the jar of another build");
      }
      builds.add(Path.of(words.remove(at)));
    }
    return builds;
  }

  /**
   * Multiplies the durations by the number of JVMs, whose clocks keep running between their turns.
   */
  static List<String> stretch(List<String> words, BenchOptions options, int jvms) {
    List<String> stretched = new ArrayList<>(words);
    stretched.addAll(List.of("--warm-up", Integer.toString(jvms * options.warmUpMs())));
    stretched.addAll(List.of("--warm-up-real", Integer.toString(jvms * options.warmUpRealMs())));
    stretched.addAll(List.of("--measure", Integer.toString(jvms * options.measureMs())));
    return stretched;
  }

  /**
   * Times whole processes if {@code rounds} has the flag for their length, and otherwise rounds
   * after a warm-up.
   */
  private static List<Result> measure(
      BenchOptions options, String program, List<String> rounds, List<Variant> variants)
      throws IOException, InterruptedException {
    List<ProcessBuilder> jvms = new ArrayList<>();
    Path directory = Files.createTempDirectory("redflag-bench");
    try {
      for (Variant variant : variants) {
        Path json = directory.resolve(jvms.size() + ".json");
        String agent = variant.detector().agentFlag(variant.agent(), json, options.switches());
        List<String> flags = new ArrayList<>(rounds);
        flags.add(agent);
        Path output = directory.resolve(jvms.size() + ".txt");
        jvms.add(
            new ProcessBuilder(Fork.command(options, program, options.size(), null, json, flags))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .redirectOutput(output.toFile()));
      }
      long[] nanos = TimeSlices.run(jvms, Duration.ofSeconds(options.timeoutSeconds()));
      List<Result> results = new ArrayList<>();
      for (int i = 0; i < variants.size(); i++) {
        if (!Files.exists(directory.resolve(i + ".json"))) {
          throw new IOException("the agent did not attach for " + variants.get(i).label());
        }
        Measurement measured = Fork.measurementIn(Fork.readLines(directory.resolve(i + ".txt")));
        if (measured == null) {
          throw new IOException("there is no measurement for " + variants.get(i).label());
        }
        long time = rounds.isEmpty() ? (long) (measured.cpuMs() * 1e6) : nanos[i];
        results.add(new Result(time, measured.rssKb()));
      }
      return results;
    } finally {
      Directories.delete(directory);
    }
  }

  /** Returns a variant's mean time, and the geometric mean and the range of its ratios. */
  static String summarize(List<long[]> forks, int variant) {
    DoubleSummaryStatistics logs =
        forks.stream().mapToDouble(f -> Math.log((double) f[variant] / f[0])).summaryStatistics();
    return String.format(
        Locale.ROOT,
        "%5.1f s  %.2f (%.2f to %.2f)",
        forks.stream().mapToLong(f -> f[variant]).average().orElseThrow() / 1e9,
        Math.exp(logs.getAverage()),
        Math.exp(logs.getMin()),
        Math.exp(logs.getMax()));
  }
}
