package dev.redflag.benchmarks.drive.papers;

import dev.redflag.benchmarks.drive.Svg;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.DoubleStream;

/** An SVG plot of curves. Its x axis is linear, or has one step for each of the given labels. */
final class Plot {
  private record Point(double x, double y) {}

  /** An axis that includes zero, in steps of 1, 2 or 5 times a power of ten. */
  record Axis(int first, int last, double step) {
    static Axis of(DoubleStream values) {
      DoubleSummaryStatistics all =
          DoubleStream.concat(values, DoubleStream.of(0, 1)).summaryStatistics();
      double least = (all.getMax() - all.getMin()) / 8;
      double power = Math.pow(10, Math.floor(Math.log10(least)));
      double step =
          power * (least <= power ? 1 : least <= 2 * power ? 2 : least <= 5 * power ? 5 : 10);
      int first = (int) Math.floor(all.getMin() / step);
      return new Axis(first, (int) Math.ceil(all.getMax() / step), step);
    }

    double share(double value) {
      return (value / step - first) / (last - first);
    }

    String label(int tick) {
      return String.format(Locale.ROOT, step < 1 ? "%.1f" : "%.0f", tick * step);
    }
  }

  private final String xTitle;
  private final List<String> labels;
  private final String yTitle;
  private final Map<String, List<Point>> curves = new LinkedHashMap<>();

  Plot(String xTitle, List<String> labels, String yTitle) {
    this.xTitle = xTitle;
    this.labels = labels;
    this.yTitle = yTitle;
  }

  /** Adds a point, unless it was not measured. With labels, x is the index of one. */
  void add(String curve, double x, double y) {
    if (Double.isFinite(x + y)) {
      curves.computeIfAbsent(curve, name -> new ArrayList<>()).add(new Point(x, y));
    }
  }

  String svg() {
    List<Point> all = curves.values().stream().flatMap(List::stream).toList();
    Axis x =
        labels.isEmpty()
            ? Axis.of(all.stream().mapToDouble(Point::x))
            : new Axis(0, Math.max(1, labels.size() - 1), 1);
    Axis y = Axis.of(all.stream().mapToDouble(Point::y));
    Svg svg = new Svg(600, 320);
    svg.text(8, 16, "start", yTitle);
    svg.text(270, 310, "middle", xTitle);
    for (int tick = x.first; tick <= x.last; tick++) {
      String label = tick >= 0 && tick < labels.size() ? labels.get(tick) : x.label(tick);
      svg.text(left(x, tick * x.step), 288, "middle", label);
    }
    for (int tick = y.first; tick <= y.last; tick++) {
      svg.gridLine(50, top(y, tick * y.step), 490, top(y, tick * y.step));
      svg.text(44, top(y, tick * y.step) + 4, "end", y.label(tick));
    }
    int number = 0;
    for (Map.Entry<String, List<Point>> curve : curves.entrySet()) {
      StringBuilder points = new StringBuilder();
      for (Point point : curve.getValue()) {
        points.append(Math.round(left(x, point.x)) + "," + Math.round(top(y, point.y)) + " ");
        svg.rect(left(x, point.x) - 3, top(y, point.y) - 3, 6, 6, number);
      }
      svg.polyline(points.toString(), number);
      svg.key(505, 30 + 16 * number, curve.getKey(), number);
      number++;
    }
    return svg.end();
  }

  private static double left(Axis axis, double x) {
    return 50 + 440 * axis.share(x);
  }

  private static double top(Axis axis, double y) {
    return 270 - 240 * axis.share(y);
  }
}
