package dev.redflag.benchmarks.load;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The costs in one period of a run, in nanoseconds or as ratios to another run.
 *
 * @param elapsed the elapsed time per request, which is the inverse of the throughput
 * @param cpu the CPU time of the whole process per request, including compilers and collectors
 * @param p99 the 99th percentile of the latency
 */
@NullMarked
public record Window(double elapsed, double cpu, double p99) {
  private static final String PREFIX = "redflag-window ";

  /** Returns the windows that a JVM has printed among its other output. */
  public static List<Window> parse(List<String> output) {
    return output.stream()
        .filter(line -> line.startsWith(PREFIX))
        .map(line -> line.split(" ", -1))
        .map(
            words ->
                new Window(
                    Double.parseDouble(words[1]),
                    Double.parseDouble(words[2]),
                    Double.parseDouble(words[3])))
        .toList();
  }

  String toLine() {
    return PREFIX + elapsed + " " + cpu + " " + p99;
  }

  /** Returns the ratios of this window's costs to those of another. */
  public Window relativeTo(Window base) {
    return new Window(elapsed / base.elapsed, cpu / base.cpu, p99 / base.p99);
  }
}
