package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.KnownRaces;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Measures how much Redflag disturbs the timing of {@link KnownRaces}. */
@NullMarked
final class PauseBench {
  private static final int FORKS = 5;
  private static final int TIMEOUT_SECONDS = 300;

  private record Figure(String name, String title) {}

  private static final List<Figure> FIGURES =
      List.of(
          new Figure("delay-99.9", "Delay of a 1 ms sleep, 99.9th percentile (us)"),
          new Figure("delay-max", "Delay of a 1 ms sleep, maximum (us)"),
          new Figure("first", "First occurrence, slowest race (us)"),
          new Figure("repeat-median", "Repetition, median (us)"),
          new Figure("repeat-99", "Repetition, 99th percentile (us)"),
          new Figure("collections", "Garbage collections"));

  private PauseBench() {}

  /** Prints the median of each figure over several JVMs, and throws if one of them failed. */
  static int run(Path root, PrintStream out)
      throws IOException, InterruptedException, Fork.FailedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = root.resolve("testing/benchmarks/target/classes").toString();
    List<String> plain = List.of(java, "-cp", classes, KnownRaces.class.getName());
    List<String> checked = new ArrayList<>(List.of(java, "-jar"));
    checked.add(root.resolve("redflag-cli/target/redflag-cli.jar").toString());
    checked.addAll(List.of("run", "--exit-code", "0", "--"));
    checked.addAll(plain);
    List<String> ofPlain = new ArrayList<>();
    List<String> ofChecked = new ArrayList<>();
    for (int fork = 0; fork < FORKS; fork++) {
      ofPlain.addAll(Fork.exec(plain, TIMEOUT_SECONDS).output());
      ofChecked.addAll(Fork.exec(checked, TIMEOUT_SECONDS).output());
    }
    out.printf(
        Locale.ROOT, "%-48s %10s %10s%n", "Median of " + FORKS + " JVMs", "plain", "checked");
    for (Figure figure : FIGURES) {
      out.printf(
          Locale.ROOT,
          "%-48s %10.1f %10.1f%n",
          figure.title(),
          median(ofPlain, figure),
          median(ofChecked, figure));
    }
    return 0;
  }

  private static double median(List<String> lines, Figure figure) {
    String prefix = figure.name() + "=";
    double[] values =
        lines.stream()
            .filter(line -> line.startsWith(prefix))
            .mapToDouble(line -> Double.parseDouble(line.substring(prefix.length())))
            .sorted()
            .toArray();
    return values[values.length / 2];
  }
}
