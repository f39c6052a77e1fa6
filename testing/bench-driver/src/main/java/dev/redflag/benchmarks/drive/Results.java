package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** All rows of one run of the driver, and what failed. */
public final class Results {
  private final List<Row> rows = new ArrayList<>();
  private final List<Failure> failures = new ArrayList<>();

  /** A program that could not be measured; the detector is null for its plain run. */
  public record Failure(String benchmark, String detector, String reason) {
    @Override
    public String toString() {
      return benchmark
          + (detector == null ? " plain" : " under " + detector)
          + " failed: "
          + reason;
    }
  }

  /** The geometric means of a detector's rows. */
  record Mean(double slowdown, double cpuRatio, double memoryRatio, int rows) {}

  /** Adds a row, unless one of its JVMs failed. */
  void add(Row row) {
    if (Double.isFinite(row.plain().medianMs() + row.woven().medianMs())) {
      rows.add(row);
    }
  }

  void fail(Failure failure) {
    failures.add(failure);
  }

  List<Row> rows() {
    return rows;
  }

  List<Failure> failures() {
    return failures;
  }

  /** The means of each detector, in the order of its first row; of one group or (null) of all. */
  Map<String, Mean> means(Group group) {
    return meansOf(row -> group == null || row.group() == group);
  }

  /** The same of some rows. */
  Map<String, Mean> meansOf(Predicate<Row> within) {
    Map<String, Mean> means = new LinkedHashMap<>();
    List<Row> some = rows.stream().filter(within).toList();
    for (Row first : some) {
      List<Row> its = some.stream().filter(row -> row.detector().equals(first.detector())).toList();
      double slowdown = mean(its, Row::slowdown);
      means.put(
          first.detector(),
          new Mean(slowdown, mean(its, Row::cpuRatio), mean(its, Row::memoryRatio), its.size()));
    }
    return means;
  }

  private static double mean(List<Row> rows, ToDoubleFunction<Row> value) {
    return Interval.of(rows.stream().mapToDouble(value).toArray()).mean();
  }
}
