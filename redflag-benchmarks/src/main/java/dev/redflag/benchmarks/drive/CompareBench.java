package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.load.TimeSlices;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * Compares settings or builds of the agent on whole processes that run in {@link TimeSlices}. Times
 * are relative to the first setting.
 */
@NullMarked
final class CompareBench {
  private record Variant(String label, Path agent, DetectorSpec detector) {}

  private CompareBench() {}

  /** Prints a row for each program and variant, and returns the exit status. */
  static int run(List<String> words, Path root, PrintStream out)
      throws InterruptedException, UsageException {
    List<String> rest = new ArrayList<>(words);
    List<Path> builds = takeBuilds(rest);
    BenchOptions options = WholeBench.options(rest, root);
    List<Variant> variants = new ArrayList<>();
    options.detectors().forEach(d -> variants.add(new Variant(d.label(), options.agent(), d)));
    builds.forEach(
        jar -> variants.add(new Variant(jar.toString(), jar, options.detectors().get(0))));
    try {
      for (String program : options.kernels()) {
        int rounds = WholeBench.calibrate(options, program);
        List<long[]> forks = new ArrayList<>();
        for (int fork = 0; fork < options.forks(); fork++) {
          forks.add(measure(options, program, rounds, variants));
        }
        for (int i = 0; i < variants.size(); i++) {
          out.printf("%-12s %s  %s%n", program, summarize(forks, i), variants.get(i).label());
        }
      }
      return 0;
    } catch (IOException | Fork.FailedException e) {
      System.err.println(
          "bench: " + e.getMessage() + "; '--whole' shows the output of a JVM that fails");
      return 1;
    }
  }

  private static List<Path> takeBuilds(List<String> words) throws UsageException {
    List<Path> builds = new ArrayList<>();
    for (int at = words.indexOf("--against"); at >= 0; at = words.indexOf("--against")) {
      words.remove(at);
      if (at == words.size() || !Files.isRegularFile(Path.of(words.get(at)))) {
        throw new UsageException(UsageException.WRONG_USE, "--against needs the jar of an agent");
      }
      builds.add(Path.of(words.remove(at)));
    }
    return builds;
  }

  private static long[] measure(
      BenchOptions options, String program, int rounds, List<Variant> variants)
      throws IOException, InterruptedException {
    List<ProcessBuilder> jvms = new ArrayList<>();
    List<Path> findings = new ArrayList<>();
    try {
      for (Variant variant : variants) {
        Path json = Files.createTempFile("redflag-bench", ".json");
        findings.add(json);
        String agent = variant.detector().agentFlag(variant.agent(), json, options.switches());
        List<String> flags = List.of(Fork.ROUNDS_FLAG + rounds, agent);
        jvms.add(
            new ProcessBuilder(Fork.command(options, program, options.size(), null, json, flags))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
      }
      long[] nanos = TimeSlices.run(jvms, Duration.ofSeconds(options.timeoutSeconds()));
      for (int i = 0; i < variants.size(); i++) {
        if (Files.size(findings.get(i)) == 0) {
          throw new IOException("the agent did not attach for " + variants.get(i).label());
        }
      }
      return nanos;
    } finally {
      for (Path json : findings) {
        Files.deleteIfExists(json);
      }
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
