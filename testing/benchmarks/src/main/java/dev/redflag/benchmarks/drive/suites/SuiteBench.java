package dev.redflag.benchmarks.drive.suites;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.drive.BenchOptions;
import dev.redflag.benchmarks.drive.DetectorSpec;
import dev.redflag.benchmarks.drive.UsageException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Runs the test JVMs of public projects plainly, with JaCoCo and with Redflag, in turn. */
public final class SuiteBench {
  private final BenchOptions options;
  private final List<String> java = new ArrayList<>();
  private final SuiteResults results = new SuiteResults();

  private SuiteBench(BenchOptions options) {
    this.options = options;
  }

  /** Measures the named suites, and returns true if all ran and all tests kept their outcomes. */
  public static boolean run(List<String> words, Path root, PrintStream out)
      throws InterruptedException, UsageException {
    List<String> all = Arrays.stream(PublicSuite.values()).map(PublicSuite::label).toList();
    List<String> names = words.stream().filter(all::contains).toList();
    List<String> rest = words.stream().filter(word -> !all.contains(word)).toList();
    // No suite is left among the words, so any other program was named by mistake.
    BenchOptions options = BenchOptions.parse("collections", rest, root);
    if (options.detectors().isEmpty() || !options.kernels().equals(List.of("collections"))) {
      throw new UsageException(
          "--suites needs the agent, and runs these suites: " + String.join(", ", all));
    }
    SuiteBench bench = new SuiteBench(options);
    if (canIsolate()) {
      bench.java.addAll(SuiteRun.ISOLATION);
    } else {
      System.err.println("bench: 'unshare -rn' or 'ip' fails, so the tests can reach the network");
    }
    bench.java.add(options.java());
    if (words.stream().anyMatch(word -> word.startsWith("--jvm-args"))) {
      bench.java.addAll(options.jvmArgs());
    }
    List<String> problems = new ArrayList<>();
    for (PublicSuite suite : PublicSuite.values()) {
      try {
        if (names.isEmpty() || names.contains(suite.label())) {
          bench.measure(SuiteDirectory.prepare(suite, root.resolve("testing/benchmarks")));
        }
      } catch (IOException e) {
        problems.add(suite.label() + ": " + e.getMessage());
      }
    }
    out.print(bench.results.table());
    problems.addAll(bench.results.differences());
    problems.forEach(out::println);
    if (problems.isEmpty()) {
      out.println("Every test had the same outcome under all settings.");
    }
    return problems.isEmpty();
  }

  private void measure(SuiteDirectory directory) throws IOException, InterruptedException {
    Path cache = directory.path().resolve("cache");
    Path findings = directory.path().resolve("findings.json");
    for (int round = 0; round < options.forks(); round++) {
      measure(directory, SuiteResults.PLAIN, List.of());
      measure(directory, "jacoco", List.of("-javaagent:" + directory.jacoco() + "=append=false"));
      for (DetectorSpec agent : options.detectors()) {
        Directories.delete(cache);
        String flag = agent.agentFlag(options.agent().toAbsolutePath(), options.switches());
        flag += ",backgroundReports=on,cacheDir=" + cache + ",json=" + findings;
        for (String state : List.of("cold", "warm")) {
          Files.deleteIfExists(findings);
          measure(directory, agent.label() + ", " + state + " cache", List.of(flag));
          if (!Files.exists(findings)) {
            throw new IOException("the agent did not attach with " + agent.label());
          }
        }
        measure(directory, agent.label() + ", only project", List.of(flag + ",onlyProject"));
        measure(directory, agent.label() + SuiteResults.TWINS, List.of(flag + ",twins"));
      }
    }
  }

  private void measure(SuiteDirectory directory, String setting, List<String> flags)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(java);
    command.addAll(flags);
    SuiteRun run = SuiteRun.measure(directory, command, options.timeoutSeconds());
    System.err.printf(
        Locale.ROOT, "bench: %s, %s: %.1f s%n", directory.suite().label(), setting, run.seconds());
    results.add(directory.suite(), setting, run);
  }

  private static boolean canIsolate() throws InterruptedException {
    List<String> command = new ArrayList<>(SuiteRun.ISOLATION);
    command.add("true");
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException missing) {
      return false;
    }
  }
}
