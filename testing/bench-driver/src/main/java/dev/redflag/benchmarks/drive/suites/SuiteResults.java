package dev.redflag.benchmarks.drive.suites;

import dev.redflag.benchmarks.Measurement;
import dev.redflag.benchmarks.drive.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** The runs of the suites under each setting, and how they compare with the plain runs. */
final class SuiteResults {
  static final String PLAIN = "plain";

  /** The end of the name of a setting under which the tests run as twins. */
  static final String TWINS = ", twins";

  private static final List<ToDoubleFunction<SuiteRun>> COLUMNS =
      List.of(SuiteRun::seconds, SuiteRun::cpuSeconds, SuiteRun::peakKb);

  private final Map<PublicSuite, Map<String, List<SuiteRun>>> runs = new LinkedHashMap<>();

  void add(PublicSuite suite, String setting, SuiteRun run) {
    runs.computeIfAbsent(suite, s -> new LinkedHashMap<>())
        .computeIfAbsent(setting, s -> new ArrayList<>())
        .add(run);
  }

  /** Returns the ratios of the medians, and their means over the suites that are not concurrent. */
  String table() {
    StringBuilder text = new StringBuilder(row("suite", "setting", "elapsed", "cpu", "memory"));
    Map<String, List<double[]>> bySetting = new LinkedHashMap<>();
    runs.forEach(
        (suite, settings) -> {
          List<SuiteRun> plain = plainRuns(suite);
          double[] base = medians(plain);
          String name = suite.label() + ", " + plain.get(0).outcomes().size() + " tests";
          text.append(
              row(
                  name,
                  PLAIN,
                  format("%.1f s", base[0]),
                  format("%.1f s", base[1]),
                  format("%.0f MB", base[2] / 1024)));
          settings.forEach(
              (setting, measured) -> {
                if (!setting.equals(PLAIN)) {
                  double[] ratios = medians(measured);
                  for (int i = 0; i < ratios.length; i++) {
                    ratios[i] /= base[i];
                  }
                  text.append(row("", setting, ratios));
                  if (!suite.isConcurrent()) {
                    bySetting.computeIfAbsent(setting, s -> new ArrayList<>()).add(ratios);
                  }
                }
              });
        });
    bySetting.forEach(
        (setting, ratios) ->
            text.append(row("geometric mean, not concurrent", setting, geometricMeans(ratios))));
    return text.toString();
  }

  /**
   * Returns a line for each test whose outcome under a setting is not that of any plain run. A test
   * whose plain runs disagree is flaky, and any outcome is accepted. Twins may skip a test, but
   * must not fail it.
   */
  List<String> differences() {
    List<String> lines = new ArrayList<>();
    runs.forEach(
        (suite, settings) -> {
          Set<String> tests = new TreeSet<>();
          settings.values().forEach(all -> all.forEach(r -> tests.addAll(r.outcomes().keySet())));
          for (String test : tests) {
            Set<String> expected = outcomes(plainRuns(suite), test);
            settings.forEach(
                (setting, measured) -> {
                  Set<String> seen = outcomes(measured, test);
                  boolean differs =
                      setting.endsWith(TWINS) ? seen.contains("FAILED") : !seen.equals(expected);
                  if (expected.size() == 1 && differs) {
                    lines.add(
                        String.format(
                            "%s, %s: %s instead of %s: %s",
                            suite.label(), setting, seen, expected, test));
                  }
                });
          }
        });
    return lines;
  }

  private List<SuiteRun> plainRuns(PublicSuite suite) {
    return runs.getOrDefault(suite, Map.of()).getOrDefault(PLAIN, List.of());
  }

  private static Set<String> outcomes(List<SuiteRun> measured, String test) {
    return measured.stream()
        .map(run -> run.outcomes().getOrDefault(test, "NOT RUN"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static double[] medians(List<SuiteRun> measured) {
    return COLUMNS.stream()
        .mapToDouble(column -> Measurement.median(measured.stream().mapToDouble(column).toArray()))
        .toArray();
  }

  private static double[] geometricMeans(List<double[]> rows) {
    double[] means = new double[COLUMNS.size()];
    Arrays.setAll(means, i -> Interval.of(rows.stream().mapToDouble(r -> r[i]).toArray()).mean());
    return means;
  }

  private static String row(String suite, String setting, double[] ratios) {
    return row(
        suite,
        setting,
        format("%.2f", ratios[0]),
        format("%.2f", ratios[1]),
        format("%.2f", ratios[2]));
  }

  private static String row(String suite, String setting, String time, String cpu, String memory) {
    return String.format("%-32s %-28s %8s %8s %8s%n", suite, setting, time, cpu, memory);
  }

  private static String format(String pattern, double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, pattern, value) : "-";
  }
}
