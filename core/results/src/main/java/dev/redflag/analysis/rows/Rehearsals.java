package dev.redflag.analysis.rows;

import dev.redflag.analysis.finding.Remark;
import dev.redflag.analysis.finding.RowRace;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The results of a run with the option {@code rows}.
 *
 * @param methods the writing methods that were rehearsed
 * @param races one for each method and table; the proved ones first, and those on unread tables
 *     last
 * @param notRehearsed the methods that wrote or could not be rehearsed, and were never compared
 * @param unfinished the tests that failed after a rehearsal, and are reported as skipped
 */
public record Rehearsals(
    List<String> methods, List<RowRace> races, List<Remark> notRehearsed, List<Remark> unfinished) {
  public static final Rehearsals NONE = new Rehearsals(List.of(), List.of(), List.of(), List.of());

  public Rehearsals {
    Set<String> rehearsed = new TreeSet<>(methods);
    Map<String, RowRace> byName = new TreeMap<>();
    for (RowRace race : races) {
      byName.merge(race.name(), race, (old, next) -> isStronger(next, old) ? next : old);
    }
    methods = List.copyOf(rehearsed);
    // A table on which many methods race is more likely a log than one on which few do.
    Map<String, Long> byTable =
        byName.values().stream()
            .collect(Collectors.groupingBy(RowRace::table, Collectors.counting()));
    races =
        byName.values().stream()
            .sorted(
                Comparator.comparing((RowRace race) -> race.cause().isUnread())
                    .thenComparing(race -> !race.isProved())
                    .thenComparing(race -> byTable.getOrDefault(race.table(), 0L)))
            .toList();
    notRehearsed =
        notRehearsed.stream()
            .filter(method -> !rehearsed.contains(method.name()))
            .distinct()
            .toList();
    unfinished = unfinished.stream().distinct().toList();
  }

  private static boolean isStronger(RowRace one, RowRace other) {
    return one.isProved() == other.isProved()
        ? other.cause().isUnread() && !one.cause().isUnread()
        : one.isProved();
  }

  /** Returns these results with each race replaced. */
  public Rehearsals map(UnaryOperator<RowRace> change) {
    return new Rehearsals(methods, races.stream().map(change).toList(), notRehearsed, unfinished);
  }

  /** Combines the results of two JVMs or runs. Either may be null if it has none. */
  public static @Nullable Rehearsals merge(@Nullable Rehearsals one, @Nullable Rehearsals other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    return new Rehearsals(
        concat(one.methods, other.methods),
        concat(one.races, other.races),
        concat(one.notRehearsed, other.notRehearsed),
        concat(one.unfinished, other.unfinished));
  }

  private static <T> List<T> concat(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
