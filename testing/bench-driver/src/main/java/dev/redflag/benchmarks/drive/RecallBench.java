package dev.redflag.benchmarks.drive;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Measures the share of the racy variables of some precise runs that as many fast runs find. Races
 * differ from run to run, so the same share for other precise runs stands next to it.
 */
@NullMarked
final class RecallBench {
  private static final String ROW = "%-12s %9s %14s %14s%n";

  private RecallBench() {}

  /** The racy variables of one program, in each of the three sets of runs. */
  record Variables(String program, Set<String> reference, Set<String> fast, Set<String> control) {
    long foundBy(Set<String> other) {
      return reference.stream().filter(other::contains).count();
    }
  }

  /** Runs the programs, prints the table, and returns the exit status. */
  static int run(List<String> words, Path root, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    BenchOptions options =
        BenchOptions.parse(WholeBench.DEFAULTS + " --forks 5", words, root)
            .requireWholePrograms("--recall");
    List<Variables> all = new ArrayList<>();
    int status = Bench.forEach(options.kernels(), kernel -> all.add(measure(options, kernel)));
    out.print(table(all));
    return status;
  }

  private static Variables measure(BenchOptions options, String kernel)
      throws IOException, InterruptedException, UsageException, Fork.FailedException {
    DetectorSpec precise = options.detectors().get(0);
    DetectorSpec fast = precise.with("mode=fast");
    int rounds = WholeBench.calibrate(options, kernel);
    Variables found = new Variables(kernel, new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
    for (int fork = 0; fork < options.forks(); fork++) {
      System.err.println("bench: " + kernel + ", " + rounds + " rounds");
      found.reference().addAll(Fork.whole(options, kernel, precise, rounds).findings());
      found.fast().addAll(Fork.whole(options, kernel, fast, rounds).findings());
      found.control().addAll(Fork.whole(options, kernel, precise, rounds).findings());
    }
    return found;
  }

  static String table(List<Variables> all) {
    StringBuilder text =
        new StringBuilder(ROW.formatted("benchmark", "variables", "fast", "precise again"));
    all.forEach(one -> text.append(row(one.program(), List.of(one))));
    text.append(row("total", all));
    for (Variables one : all) {
      for (String variable : one.reference()) {
        if (!one.fast().contains(variable)) {
          text.append(one.program() + ": fast mode missed " + variable + System.lineSeparator());
        }
      }
      for (String variable : one.fast()) {
        if (!one.reference().contains(variable) && !one.control().contains(variable)) {
          text.append(
              one.program() + ": only fast mode found " + variable + System.lineSeparator());
        }
      }
    }
    return text.toString();
  }

  private static String row(String label, List<Variables> programs) {
    long total = programs.stream().mapToLong(p -> p.reference().size()).sum();
    long fast = programs.stream().mapToLong(p -> p.foundBy(p.fast())).sum();
    long control = programs.stream().mapToLong(p -> p.foundBy(p.control())).sum();
    return ROW.formatted(label, total, share(fast, total), share(control, total));
  }

  private static String share(long found, long total) {
    return total == 0 ? "-" : found + " (" + Math.round(100.0 * found / total) + "%)";
  }
}
