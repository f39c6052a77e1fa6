package dev.redflag.benchmarks.drive.suites;

import dev.redflag.benchmarks.Directories;
import dev.redflag.benchmarks.drive.BenchOptions;
import dev.redflag.benchmarks.drive.CompareBench;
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
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** Runs the test JVMs of public projects plainly, with JaCoCo and with Redflag, in turn. */
public final class SuiteBench {
  private static final String FINDINGS = "findings.json";
  private static final List<String> COLUMNS =
      List.of("jacoco", "cold", "warm", "only-project", "twins");

  private final BenchOptions options;
  private final List<String> columns;
  private final List<Path> against;
  private final List<String> java = new ArrayList<>();
  private final SuiteResults results = new SuiteResults();

  private SuiteBench(BenchOptions options, List<String> columns, List<Path> against) {
    this.columns = columns;
    this.against = against;
    this.options = options;
  }

  /** Measures the named suites, and returns true if all ran and all tests kept their outcomes. */
  public static boolean run(List<String> words, Path root, PrintStream out)
      throws InterruptedException, UsageException {
    List<String> all = Arrays.stream(PublicSuite.values()).map(PublicSuite::label).toList();
    List<String> names = words.stream().filter(all::contains).toList();
    List<String> rest = new ArrayList<>(words);
    rest.removeAll(all);
    List<Path> against = CompareBench.takeBuilds(rest);
    String chosen = takeValue(rest, "--columns");
    List<String> columns = chosen == null ? COLUMNS : List.of(chosen.split(",", -1));
    if (!COLUMNS.containsAll(columns)) {
      throw new UsageException("--columns takes some of " + String.join(",", COLUMNS));
    }
    // No suite is left among the words, so any other program was named by mistake.
    BenchOptions options = BenchOptions.parse("collections", rest, root);
    if (options.detectors().isEmpty() || !options.kernels().equals(List.of("collections"))) {
      throw new UsageException(
          "--suites needs the agent, and runs these suites: " + String.join(", ", all));
    }
    SuiteBench bench = new SuiteBench(options, columns, against);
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

  /** Removes an option and its value from a command line, and returns the value. */
  private static @Nullable String takeValue(List<String> words, String option)
      throws UsageException {
    int at = words.indexOf(option);
    if (at < 0) {
      return null;
    } else if (at == words.size() - 1) {
      throw new UsageException(option + " needs a value");
    }
    words.remove(at);
    return words.remove(at);
  }

  private void measure(SuiteDirectory directory) throws IOException, InterruptedException {
    for (int round = 0; round < options.forks(); round++) {
      add(directory, SuiteResults.PLAIN, run(directory));
      if (columns.contains("jacoco")) {
        add(
            directory,
            "jacoco",
            run(directory, "-javaagent:" + directory.jacoco() + "=append=false"));
      }
      for (Path build : against) {
        add(
            directory,
            "build " + (against.indexOf(build) + 1) + ", warm cache",
            runWarm(directory, build, options.detectors().get(0), ""));
      }
      for (DetectorSpec agent : options.detectors()) {
        measure(directory, agent);
      }
    }
  }

  private void measure(SuiteDirectory directory, DetectorSpec agent)
      throws IOException, InterruptedException {
    Path jar = options.agent();
    if (columns.contains("cold")) {
      Directories.delete(cacheOf(directory, jar, agent, ""));
      add(directory, agent.label() + ", cold cache", runChecked(directory, jar, agent, ""));
    }
    if (columns.contains("warm")) {
      add(directory, agent.label() + ", warm cache", runWarm(directory, jar, agent, ""));
    }
    if (columns.contains("only-project")) {
      add(
          directory,
          agent.label() + ", only project",
          runWarm(directory, jar, agent, ",onlyProject"));
    }
    if (columns.contains("twins")) {
      add(
          directory,
          agent.label() + SuiteResults.TWINS,
          runWarm(directory, jar, agent, ",twins,repetition"));
    }
  }

  /** Each build and setting has its own class cache, which later benchmarks use again. */
  private Path cacheOf(SuiteDirectory directory, Path jar, DetectorSpec agent, String more)
      throws IOException {
    CRC32 build = new CRC32();
    build.update(Files.readAllBytes(jar));
    int setting = (options.java() + agent.label() + options.switches() + more).hashCode();
    return directory
        .path()
        .resolve("cache")
        .resolve(build.getValue() + "-" + Integer.toHexString(setting));
  }

  /** Fills the class cache first if it is missing. */
  private SuiteRun runWarm(SuiteDirectory directory, Path jar, DetectorSpec agent, String more)
      throws IOException, InterruptedException {
    if (!Files.exists(cacheOf(directory, jar, agent, more).resolve(FINDINGS))) {
      runChecked(directory, jar, agent, more);
    }
    return runChecked(directory, jar, agent, more);
  }

  private SuiteRun runChecked(SuiteDirectory directory, Path jar, DetectorSpec agent, String more)
      throws IOException, InterruptedException {
    Path cache = Files.createDirectories(cacheOf(directory, jar, agent, more));
    Path findings = cache.resolve(FINDINGS);
    Files.deleteIfExists(findings);
    String flag = agent.agentFlag(jar.toAbsolutePath(), options.switches());
    SuiteRun run =
        run(
            directory,
            flag + ",backgroundReports=on,cacheDir=" + cache + ",json=" + findings + more);
    if (!Files.exists(findings)) {
      throw new IOException("the agent did not attach with " + agent.label());
    }
    return run;
  }

  private SuiteRun run(SuiteDirectory directory, String... flags)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(java);
    command.addAll(List.of(flags));
    return SuiteRun.measure(directory, command, options.timeoutSeconds());
  }

  private void add(SuiteDirectory directory, String setting, SuiteRun run) {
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
