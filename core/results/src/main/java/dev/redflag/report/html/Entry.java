package dev.redflag.report.html;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.run.Digest;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.report.text.Description;
import dev.redflag.report.text.RowText;
import dev.redflag.text.Keyed;
import dev.redflag.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One result of the page, which numbers, searches and counts nothing else.
 *
 * @param results one result, or the findings on one variable or object
 * @param answer what the console says about it at the end of a deep run
 */
@NullMarked
record Entry(List<? extends Result> results, Status status, Digest.@Nullable Entry answer) {
  /** What a result means for the run, in the order of the list. */
  enum Status implements Keyed {
    FAILS("fails the run", "fail the run"),
    PASSES("does not fail the run", "do not fail the run"),
    LIKELY("likely candidate", "likely candidates"),
    LESS_LIKELY("less likely candidate", "less likely candidates"),
    PROVED("candidate that was proved", "candidates that were proved"),
    KNOWN("known from the baseline", "known from the baseline"),
    SUPPRESSED("suppressed", "suppressed");

    private final String ofOne;
    private final String ofSeveral;

    Status(String ofOne, String ofSeveral) {
      this.ofOne = ofOne;
      this.ofSeveral = ofSeveral;
    }

    String labelFor(long count) {
      return count == 1 ? ofOne : ofSeveral;
    }
  }

  /** Returns the entries of a run. Those of an answer come first, so they keep their numbers. */
  static List<Entry> allOf(Run run, @Nullable Digest digest, FailurePolicy policy) {
    List<Digest.Entry> answers = digest == null ? List.of() : digest.entries();
    List<List<? extends Result>> groups = new ArrayList<>();
    Stream.concat(run.failures().stream(), run.rowRaces().stream())
        .forEach(result -> groups.add(List.of(result)));
    RaceGroup.of(run.findings()).forEach(group -> groups.add(group.findings()));
    run.candidates().forEach(candidate -> groups.add(List.of(candidate)));
    return groups.stream()
        .map(group -> new Entry(group, statusOf(group, policy), answerFor(group, answers)))
        .sorted(
            Comparator.comparingInt(
                    (Entry entry) ->
                        entry.answer == null ? answers.size() : answers.indexOf(entry.answer))
                .thenComparing(Entry::status))
        .toList();
  }

  private static Digest.@Nullable Entry answerFor(
      List<? extends Result> group, List<Digest.Entry> answers) {
    return answers.stream()
        .filter(answer -> group.stream().anyMatch(result -> result.id().equals(answer.id())))
        .findFirst()
        .orElse(null);
  }

  private static Status statusOf(List<? extends Result> group, FailurePolicy policy) {
    Result first = group.get(0);
    if (first.suppressed()) {
      return Finding.BASELINE.equals(first.suppression()) ? Status.KNOWN : Status.SUPPRESSED;
    } else if (first instanceof Candidate candidate) {
      return candidate.provedBy() != null
          ? Status.PROVED
          : candidate.isLikely() ? Status.LIKELY : Status.LESS_LIKELY;
    }
    return group.stream().anyMatch(policy::fails) ? Status.FAILS : Status.PASSES;
  }

  Result first() {
    return results.get(0);
  }

  /** Returns what such a result is called, such as "data race". */
  String noun() {
    return first() instanceof Finding finding
        ? finding.kind().noun()
        : Description.of(first()).noun();
  }

  /** Returns a number of such results in words, such as "2 data races". */
  String count(int number) {
    return first().family() == Result.Family.ROWS
        ? RowText.count(number)
        : Plural.of(number, noun());
  }

  /** Returns the findings of this entry, or null if it is another kind of result. */
  @Nullable RaceGroup group() {
    return first() instanceof Finding
        ? new RaceGroup(results.stream().map(Finding.class::cast).toList())
        : null;
  }
}
