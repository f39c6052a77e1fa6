package dev.redflag.deep;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Failure;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Frames;
import dev.redflag.analysis.finding.Problem;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.finding.RowRace;
import dev.redflag.analysis.run.FailurePolicy;
import dev.redflag.analysis.run.Run;
import dev.redflag.analysis.scan.Scan;
import dev.redflag.report.text.Description;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reduces the results of a run to one for each bug, and orders them by their evidence. */
final class Entries {
  /** The kinds of evidence, from the strongest. */
  enum Strength {
    HARM("Harm shown"),
    PROVED("Proved race"),
    REGRESSION("Lost protection"),
    SUSPECTED("Suspected"),
    CANDIDATE("Likely candidate"),
    WEAK_CANDIDATE("Less likely candidate");

    final String label;

    Strength(String label) {
      this.label = label;
    }
  }

  private static final String LITERALS = "'[^']*'|\\d+";

  private Entries() {}

  /** Returns the result that stands for each bug. */
  static List<Result> of(Run run, FailurePolicy policy) {
    return of(run, policy, result -> "", result -> false);
  }

  /**
   * Returns the result that stands for each bug. A class that was shared on a guess gets one for
   * each lost guard, and one for all else.
   */
  static List<Result> of(
      Run run, FailurePolicy policy, Answer.Origins origins, Predicate<Result> isOlder) {
    List<Result> results = new ArrayList<>(run.failures());
    results.addAll(run.rowRaces());
    RaceGroup.of(run.findings()).forEach(group -> results.add(leadOf(group, isOlder)));
    run.candidates().stream()
        .filter(c -> (c.isLikely() || isOfChange(run)) && c.provedBy() == null)
        .forEach(results::add);
    results.removeIf(result -> !policy.shows(result));
    results.sort(
        Comparator.<Result, Boolean>comparing(isOlder::test)
            .thenComparing(Entries::needsLongStall)
            .thenComparing(Entries::strengthOf)
            .thenComparing(result -> origins.guessedClassOf(result) != null)
            .thenComparing(Entries::isMinor)
            .thenComparing(result -> !result.isDeadlock()));
    Set<String> seen = new HashSet<>();
    List<Result> entries = new ArrayList<>();
    for (Result result : results) {
      List<String> causes = new ArrayList<>(causesOf(result, run));
      Scan.Since since = run.scan() == null ? null : run.scan().since();
      Optional<String> loss =
          (since == null || isOlder.test(result))
              ? Optional.empty()
              : since.change().lostGuardOf(result).map(guard -> "change " + guard.loss());
      loss.or(
              () ->
                  Optional.ofNullable(origins.guessedClassOf(result)).map(name -> "class " + name))
          .ifPresent(causes::add);
      if (Collections.disjoint(seen, causes)) {
        entries.add(result);
      }
      seen.addAll(causes);
    }
    return entries;
  }

  /** Returns true if a run is limited to a change, in which weaker evidence is worth reading. */
  static boolean isOfChange(Run run) {
    return run.scan() != null && run.scan().since() != null;
  }

  private static Finding leadOf(RaceGroup group, Predicate<Result> isOlder) {
    return group.findings().stream()
        .min(
            Comparator.<Finding, Boolean>comparing(isOlder::test)
                .thenComparing(Entries::strengthOf))
        .orElseThrow();
  }

  static Strength strengthOf(Result result) {
    Strength strength =
        result.match(
            Entries::strengthOfFinding,
            failure -> Strength.HARM,
            rows -> isOnLog(rows) ? Strength.PROVED : Strength.HARM,
            candidate -> candidate.isLikely() ? Strength.CANDIDATE : Strength.WEAK_CANDIDATE);
    return (result.weight() != Result.Weight.FAILS && strength.compareTo(Strength.SUSPECTED) < 0)
        ? Strength.SUSPECTED
        : strength;
  }

  private static Strength strengthOfFinding(Finding finding) {
    if (Evidence.of(finding).harm() != null || Evidence.of(finding).occurred()) {
      return Strength.HARM;
    }
    return finding.confidence() == Finding.Confidence.POSSIBLE
        ? Strength.REGRESSION
        : Strength.PROVED;
  }

  /** Every test with a timeout has such a failure, which says little about main code. */
  private static boolean needsLongStall(Result result) {
    return result instanceof Failure failure && failure.isOnlyLate();
  }

  /** Extra rows in a table that neither call reads may do no harm. */
  private static boolean isOnLog(Result result) {
    return result instanceof RowRace race && race.cause().isUnread();
  }

  private static boolean isMinor(Result result) {
    return result.isInTestCode() || isOnLog(result) || result.isOftenHarmless();
  }

  /** Returns names for the cause of a result. Two results that have one in common are one bug. */
  private static List<String> causesOf(Result result, Run run) {
    return result.match(
        Entries::causesOfFinding,
        failure -> causesOfFailure(failure, run),
        rows ->
            List.of(
                "method " + Description.of(rows).subject(),
                "statements "
                    + List.of(
                        rows.table(),
                        rows.steps().get(0).sql().replaceAll(LITERALS, ""),
                        sitesOf(rows))),
        candidate -> List.of("variable " + candidate.variable()));
  }

  /** All races on what one constructor writes come from one unsafe publication. */
  private static List<String> causesOfFinding(Finding finding) {
    Stream<String> constructors =
        finding.lanes().stream()
            .map(lane -> Frames.method(lane.location()))
            .filter(
                method ->
                    finding.kind() == Finding.Kind.FIELD
                        && method.equals(finding.variable().replaceFirst("[^.]*$", "<init>")));
    return Stream.concat(
            Stream.of("variable " + RaceGroup.subject(finding), "problem " + Problem.of(finding)),
            constructors.map(method -> "constructor " + method))
        .toList();
  }

  private static List<String> causesOfFailure(Failure failure, Run run) {
    List<String> causes = new ArrayList<>(List.of("failure " + failure.baselineId()));
    Failure.Margin margin = failure.margin();
    if (margin != null && failure.isOnlyLate() && !margin.location().isEmpty()) {
      causes.add("stall " + margin.location());
    }
    run.findings().stream()
        .filter(finding -> explains(finding, failure))
        .forEach(finding -> causes.addAll(causesOf(finding, run)));
    return causes;
  }

  /** Returns the variables of the data races that have no entry because a failure is their harm. */
  static List<String> racesBehind(Failure failure, Run run) {
    return run.findings().stream()
        .filter(finding -> finding.kind().isRace() && explains(finding, failure))
        .map(RaceGroup::subject)
        .distinct()
        .toList();
  }

  /**
   * Returns true if a failure is the harm of a finding, or a hang in all methods of its deadlock.
   */
  private static boolean explains(Finding finding, Failure failure) {
    if (failure.message().equals(Evidence.of(finding).harm())) {
      return true;
    } else if (failure.kind() != Failure.Kind.HANG || !finding.isDeadlock()) {
      return false;
    }
    String stacks = String.join("\n", failure.details());
    return lockingMethodsOf(finding).stream().allMatch(method -> stacks.contains(method + '('));
  }

  /** Returns the methods in which the threads of a deadlock take their locks. */
  static List<String> lockingMethodsOf(Result deadlock) {
    return deadlock.lanes().stream()
        .map(lane -> Frames.method(lane.location()))
        .distinct()
        .sorted()
        .toList();
  }

  /** A controller and the service that it calls run the same statements, but commit elsewhere. */
  private static List<String> sitesOf(RowRace race) {
    return race.steps().stream()
        .filter(step -> !step.sql().equals("commit"))
        .map(RowRace.Step::location)
        .distinct()
        .toList();
  }
}
