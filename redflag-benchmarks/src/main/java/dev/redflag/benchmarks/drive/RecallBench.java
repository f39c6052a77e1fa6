package dev.redflag.benchmarks.drive;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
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

  /** Runs the programs and prints the table. Returns the number of programs that failed. */
  static int run(BenchOptions options, PrintStream out)
      throws IOException, InterruptedException, UsageException {
    DetectorSpec precise = options.detectors().get(0);
    List<String> switches = new ArrayList<>(precise.switches());
    switches.add("mode=fast");
    DetectorSpec fast = new DetectorSpec(precise.name(), switches);
    List<Variables> all = new ArrayList<>();
    for (String kernel : options.kernels()) {
      try {
        int rounds = WholeBench.calibrate(options, kernel);
        Variables found = new Variables(kernel, new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        for (int fork = 0; fork < options.forks(); fork++) {
          System.err.println("bench: " + kernel + ", " + rounds + " rounds");
          found.reference().addAll(Fork.whole(options, kernel, precise, rounds).findings());
          found.fast().addAll(Fork.whole(options, kernel, fast, rounds).findings());
          found.control().addAll(Fork.whole(options, kernel, precise, rounds).findings());
        }
        all.add(found);
      } catch (Fork.FailedException e) {
        out.println(kernel + " failed: " + e.getMessage());
      }
    }
    out.print(table(all));
    return options.kernels().size() - all.size();
  }

  static String table(List<Variables> all) {
    StringBuilder text =
        new StringBuilder(
            String.format(Locale.ROOT, ROW, "benchmark", "variables", "fast", "precise again"));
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
    return String.format(
        Locale.ROOT,
        ROW,
        label,
        total,
        share(programs.stream().mapToLong(p -> p.foundBy(p.fast())).sum(), total),
        share(programs.stream().mapToLong(p -> p.foundBy(p.control())).sum(), total));
  }

  private static String share(long found, long total) {
    return total == 0 ? "-" : found + " (" + Math.round(100.0 * found / total) + "%)";
  }
}
