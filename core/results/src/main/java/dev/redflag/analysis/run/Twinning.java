package dev.redflag.analysis.run;

import dev.redflag.analysis.finding.Printable;
import dev.redflag.analysis.finding.Remark;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What became of the tests that were to run as twins.
 *
 * @param all whether every test was to run as twins, so that only findings decide the run
 * @param twinned the number of tests whose method ran in both twins at once
 * @param unfinished the tests that threw or blocked, and are reported as skipped
 * @param failedAssertions those of them in which an assertion failed while they ran as twins
 * @param notTwinned the tests that did not run in two threads at once
 * @param dropped the variables whose races are no findings
 * @param onlyStatic whether the twins shared no instance
 * @param unshared the classes that the tests create most often, that the twins did not share, and
 *     that main code does not create for one call
 */
@NullMarked
public record Twinning(
    boolean all,
    long tests,
    long twinned,
    List<Remark> unfinished,
    List<String> failedAssertions,
    List<Remark> notTwinned,
    List<Remark> dropped,
    boolean onlyStatic,
    List<String> unshared) {

  public Twinning {
    unfinished = List.copyOf(unfinished);
    failedAssertions = failedAssertions.stream().map(Printable::wellFormed).distinct().toList();
    unshared = unshared.stream().distinct().toList();
    notTwinned = List.copyOf(notTwinned);
    dropped = dropped.stream().distinct().toList();
  }

  /** Combines the results of two JVMs or runs. Either may be null if it has none. */
  static @Nullable Twinning merge(@Nullable Twinning one, @Nullable Twinning other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return new Twinning(
        one.all || other.all,
        one.tests + other.tests,
        one.twinned + other.twinned,
        concat(one.unfinished, other.unfinished),
        concat(one.failedAssertions, other.failedAssertions),
        concat(one.notTwinned, other.notTwinned),
        concat(one.dropped, other.dropped),
        one.onlyStatic && other.onlyStatic,
        concat(one.unshared, other.unshared));
  }

  private static <T> List<T> concat(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
