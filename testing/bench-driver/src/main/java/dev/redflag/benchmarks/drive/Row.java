package dev.redflag.benchmarks.drive;

import dev.redflag.benchmarks.Group;
import dev.redflag.benchmarks.Size;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * One program under one detector, against its plain runs.
 *
 * @param intended the variables that race on purpose; null where that is not known
 */
record Row(
    String benchmark,
    Group group,
    Size size,
    String detector,
    Samples plain,
    Samples woven,
    List<String> intended) {

  double slowdown() {
    return ratio(Fork::medianMs);
  }

  double cpuRatio() {
    return ratio(fork -> fork.measurement().cpuMs());
  }

  double memoryRatio() {
    return ratio(Fork::memoryKb);
  }

  /** The ratio of the live heaps. */
  double heapRatio() {
    return ratio(fork -> fork.measurement().heapKb());
  }

  /** The slowdown of the fastest JVM with the detector. */
  double lowestSlowdown() {
    return woven.rangeMs().getMin() / plain.medianMs();
  }

  /** The slowdown of the slowest JVM with the detector. */
  double highestSlowdown() {
    return woven.rangeMs().getMax() / plain.medianMs();
  }

  /** The most findings that a fork had. */
  int warnings() {
    return woven.forks().stream().mapToInt(fork -> fork.findings().size()).max().orElse(0);
  }

  /** Racing variables that are not meant to race. */
  List<String> unexpected() {
    return intended == null ? List.of() : without(woven.variables(), intended);
  }

  /** Variables that race on purpose and were not found. */
  List<String> missed() {
    return intended == null ? List.of() : without(intended, woven.variables());
  }

  private double ratio(ToDoubleFunction<Fork> figure) {
    return woven.median(figure) / plain.median(figure);
  }

  private static List<String> without(List<String> all, List<String> taken) {
    return all.stream().filter(variable -> !taken.contains(variable)).toList();
  }
}
