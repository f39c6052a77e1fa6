package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes the slowdowns as a chart of horizontal bars on a logarithmic axis: a block of bars for
 * each program and for each geometric mean, a bar for each detector.
 */
final class SvgChart {
  private static final int LEFT = 110;
  private static final int PLOT = 560;
  private static final int LEGEND_LINE = 16;
  private static final int BAR = 12;
  private static final int GAP = 8;

  private final Map<String, Map<String, Double>> blocks = new LinkedHashMap<>();

  private SvgChart() {}

  static String of(Results results) {
    SvgChart chart = new SvgChart();
    results.rows().forEach(row -> chart.add(row.benchmark(), row.detector(), row.slowdown()));
    for (Group group : Group.values()) {
      results.means(group).forEach((d, m) -> chart.add("mean " + group.label(), d, m.slowdown()));
    }
    results.means(null).forEach((d, mean) -> chart.add("mean of all", d, mean.slowdown()));
    double highest = results.rows().stream().mapToDouble(Row::slowdown).reduce(2, Math::max);
    int doublings = (int) Math.ceil(Math.log(highest) / Math.log(2));
    return chart.draw(results.rows().stream().map(Row::detector).distinct().toList(), doublings);
  }

  private void add(String block, String detector, double slowdown) {
    blocks.computeIfAbsent(block, name -> new LinkedHashMap<>()).put(detector, slowdown);
  }

  private String draw(List<String> detectors, int doublings) {
    int y = 54 + LEGEND_LINE * detectors.size();
    int bottom = y + blocks.values().stream().mapToInt(bars -> bars.size() * BAR + GAP).sum();
    Svg svg = new Svg(LEFT + PLOT + 50, bottom + 10);
    svg.text(8, 16, "start", "Slowdown (plain = 1, logarithmic)");
    for (int i = 0; i < detectors.size(); i++) {
      svg.key(8, 24 + LEGEND_LINE * i, detectors.get(i), i);
    }
    for (int tick = 0; tick <= doublings; tick++) {
      double x = LEFT + (double) PLOT * tick / doublings;
      svg.gridLine(x, y - 4, x, bottom);
      svg.text(x, y - 8, "middle", Long.toString(1L << tick));
    }
    for (Map.Entry<String, Map<String, Double>> block : blocks.entrySet()) {
      svg.text(LEFT - 6, y + block.getValue().size() * BAR / 2.0 + 4, "end", block.getKey());
      for (Map.Entry<String, Double> bar : block.getValue().entrySet()) {
        double length = Math.max(1, PLOT * Math.log(bar.getValue()) / Math.log(2) / doublings);
        svg.rect(LEFT, y, length, BAR - 2, detectors.indexOf(bar.getKey()));
        String figure = String.format(Locale.ROOT, "%.2f", bar.getValue());
        svg.text(LEFT + length + 4, y + BAR - 3, "start", figure);
        y += BAR;
      }
      y += GAP;
    }
    return svg.end();
  }
}
