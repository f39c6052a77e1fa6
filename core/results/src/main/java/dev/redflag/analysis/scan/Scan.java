package dev.redflag.analysis.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RowRace;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of a scan.
 *
 * @param classes the number of classes that were read
 * @param candidates in the order of their rank
 * @param skipped the files and methods that were left out, each with the reason
 * @param limited the methods for which not all calls were followed
 * @param since null unless the candidates are only those of a change
 */
public record Scan(
    int classes,
    List<Candidate> candidates,
    List<String> skipped,
    List<String> limited,
    @Nullable Since since) {
  /**
   * What a scan knows about the change since a revision.
   *
   * @param writers the methods of the change that write shared state or rows
   * @param older the variables of the likely candidates that the base has too
   */
  public record Since(String revision, Change change, List<String> writers, List<String> older) {}

  /** Creates the result of a scan of all code. */
  public Scan(int classes, List<Candidate> candidates, List<String> skipped, List<String> limited) {
    this(classes, candidates, skipped, limited, null);
  }

  public Scan {
    candidates =
        candidates.stream()
            .sorted(
                Comparator.comparingInt(Candidate::score)
                    .reversed()
                    .thenComparing(Candidate::variable))
            .toList();
    skipped = List.copyOf(skipped);
    limited = List.copyOf(limited);
  }

  /** Returns the candidates that nothing suppresses. */
  public List<Candidate> open() {
    return candidates.stream().filter(candidate -> !candidate.suppressed()).toList();
  }

  /** Returns the likely candidates that nothing suppresses. */
  public List<Candidate> likely() {
    return open().stream().filter(Candidate::isLikely).toList();
  }

  /** Returns this scan with each candidate replaced. */
  public Scan map(UnaryOperator<Candidate> change) {
    return new Scan(classes, candidates.stream().map(change).toList(), skipped, limited, since);
  }

  /** Marks the candidates that these findings and races on rows prove. */
  public Scan withProofs(List<Finding> findings, List<RowRace> rows) {
    return map(
        candidate ->
            rows.stream()
                .filter(candidate::isProvedBy)
                .findFirst()
                .map(race -> candidate.withStatus(candidate.suppression(), race.id()))
                .orElseGet(
                    () ->
                        candidate.withProof(
                            findings.stream()
                                .filter(candidate::isProvedBy)
                                .findFirst()
                                .orElse(null))));
  }

  /** Combines two scans, of which either may be null. */
  public static @Nullable Scan merge(@Nullable Scan one, @Nullable Scan other) {
    if (one == null || other == null) {
      return one == null ? other : one;
    }
    Map<String, Candidate> byVariable = new LinkedHashMap<>();
    union(one.candidates, other.candidates).forEach(c -> byVariable.putIfAbsent(c.variable(), c));
    return new Scan(
        one.classes + other.classes,
        List.copyOf(byVariable.values()),
        union(one.skipped, other.skipped),
        union(one.limited, other.limited),
        one.since == null ? other.since : one.since);
  }

  private static <T> List<T> union(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }
}
