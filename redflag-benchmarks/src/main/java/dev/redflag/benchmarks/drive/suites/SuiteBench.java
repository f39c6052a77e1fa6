package dev.redflag.benchmarks.drive.suites;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Runs the test JVMs of public projects plainly, with JaCoCo and with Redflag, in turn. */
public final class SuiteBench {
  /**
   * What to measure.
   *
   * @param module the directory of the benchmark module
   * @param java the JVM's executable and options
   * @param agents the agent flag of each setting, by its label
   * @param rounds how often each JVM runs
   */
  public record Plan(
      Path module, List<String> java, Map<String, String> agents, int rounds, int timeoutSeconds) {}

  private final Plan plan;
  private final List<String> java = new ArrayList<>();
  private final SuiteResults results = new SuiteResults();

  private SuiteBench(Plan plan) {
    this.plan = plan;
  }

  /** Returns the names of the suites. */
  public static List<String> names() {
    return Arrays.stream(PublicSuite.values()).map(PublicSuite::label).toList();
  }

  /** Measures the named suites, and returns true if all ran and all tests kept their outcomes. */
  public static boolean run(Plan plan, List<String> names, PrintStream out)
      throws InterruptedException {
    SuiteBench bench = new SuiteBench(plan);
    if (canIsolate()) {
      bench.java.addAll(SuiteRun.ISOLATION);
    } else {
      System.err.println("bench: 'unshare -rn' or 'ip' fails, so the tests can reach the network");
    }
    bench.java.addAll(plan.java());
    List<String> problems = new ArrayList<>();
    for (PublicSuite suite : PublicSuite.values()) {
      try {
        if (names.contains(suite.label())) {
          bench.measure(SuiteDirectory.prepare(suite, plan.module()));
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
    for (int round = 0; round < plan.rounds(); round++) {
      measure(directory, SuiteResults.PLAIN, List.of());
      measure(directory, "jacoco", List.of("-javaagent:" + directory.jacoco() + "=append=false"));
      for (Map.Entry<String, String> agent : plan.agents().entrySet()) {
        SuiteDirectory.delete(cache);
        String flag =
            agent.getValue() + ",backgroundReports=on,cacheDir=" + cache + ",json=" + findings;
        for (String state : List.of("cold", "warm")) {
          Files.deleteIfExists(findings);
          measure(directory, agent.getKey() + ", " + state + " cache", List.of(flag));
          if (!Files.exists(findings)) {
            throw new IOException("the agent did not attach with " + agent.getKey());
          }
        }
        measure(directory, agent.getKey() + SuiteResults.TWINS, List.of(flag + ",twins"));
      }
    }
  }

  private void measure(SuiteDirectory directory, String setting, List<String> flags)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(java);
    command.addAll(flags);
    SuiteRun run = SuiteRun.measure(directory, command, plan.timeoutSeconds());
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
