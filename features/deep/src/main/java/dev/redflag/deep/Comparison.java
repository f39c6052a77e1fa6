package dev.redflag.deep;

import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.Problem;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.scan.Change;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides from the runs on the base which results a change has caused. Callers synchronize. */
final class Comparison {
  /** What the base says about a result. */
  enum Age {
    /** The base has it too. */
    OLDER,

    /** It rests on a guessed sharing of a class that the base could not share either. */
    NEVER_SAFE,

    /** Its tests have passed on the base without it. */
    ABSENT_FROM_BASE,

    /** Its tests could not run on the base. */
    UNKNOWN
  }

  private final Map<String, Age> ages = new HashMap<>();

  /** By id, the findings on guessed sharing as they stand after the comparison. */
  private final Map<String, Finding> judged = new HashMap<>();

  private final Map<String, Change.LostGuard> causes = new HashMap<>();

  boolean has(Result result) {
    return ages.containsKey(result.id());
  }

  Age ageOf(Result result) {
    return ages.getOrDefault(result.id(), Age.UNKNOWN);
  }

  /** Judges a result, given what the base has shown if its tests were run there. */
  void add(BaseRuns.Sighting sighting, BaseRuns.@Nullable Outcome base, Change change) {
    Result result = sighting.result();
    Age age = base == null ? Age.UNKNOWN : ageOf(sighting, base, change);
    ages.put(result.id(), age);
    if (!(result instanceof Finding finding) || age != Age.ABSENT_FROM_BASE) {
      return;
    }
    Optional<Change.LostGuard> lost = change.lostGuardOf(finding);
    lost.ifPresent(guard -> causes.put(finding.id(), guard));
    if (lost.isPresent()) {
      judged.put(finding.id(), finding.withContext(finding.context().withFix(lost.get().fix())));
    } else if (sighting.step() == DeepStep.SHARING) {
      judged.put(
          finding.id(),
          finding.suspected(
              "Two threads could share one instance before this change, and now they cannot. If the class is meant to be shared, annotate it with @ThreadSafe or name it in the option threadSafe."));
    }
  }

  private static Age ageOf(BaseRuns.Sighting sighting, BaseRuns.Outcome base, Change change) {
    Result result = sighting.result();
    boolean isGuess = sighting.step() == DeepStep.SHARING;
    for (Result old : base.results()) {
      // The same variable may have an old race, and a new one in the changed code.
      if (keyOf(old).equals(keyOf(result))
          || (variableOf(old).equals(variableOf(result)) && (isGuess || !change.touches(result)))) {
        return isGuess ? Age.NEVER_SAFE : Age.OLDER;
      }
    }
    if (isGuess
        && change.lostGuardOf(result).isEmpty()
        && sharesGuessedClass(result, base.results(), sighting.origin().holders.keySet())) {
      return Age.NEVER_SAFE;
    }
    return base.isComplete() ? Age.ABSENT_FROM_BASE : Age.UNKNOWN;
  }

  /** Returns a name that stays if lines shift. */
  private static String keyOf(Result result) {
    return result.match(
        Problem::fingerprint, failure -> failure.baselineId(), Result::id, Result::id);
  }

  private static String variableOf(Result result) {
    return result instanceof Finding finding
        ? finding.kind().noun() + ' ' + RaceGroup.subject(finding)
        : keyOf(result);
  }

  private static boolean sharesGuessedClass(
      Result result, Collection<Result> others, Set<String> guessed) {
    List<String> own = guessedClassesOf(result, guessed);
    return others.stream()
        .flatMap(other -> guessedClassesOf(other, guessed).stream())
        .anyMatch(own::contains);
  }

  private static List<String> guessedClassesOf(Result result, Set<String> guessed) {
    return result instanceof Finding finding
        ? Suspicions.guessedClassesOf(finding, guessed)
        : List.of();
  }

  /**
   * Returns a finding of a repetition with the weight and the advice that the comparison gives it.
   */
  Finding judge(Finding finding) {
    return judged.getOrDefault(finding.id(), finding);
  }

  /** Returns the sentence on why a result counts as new, or null if there is nothing to add. */
  @Nullable String causeOf(Result result) {
    if (ages.get(result.id()) == Age.UNKNOWN) {
      return "Its test could not run on the base, so it counts as new.";
    }
    Change.LostGuard guard = causes.get(result.id());
    return guard == null
        ? null
        : "This change " + guard.loss() + ". Before it, the same tests did not show this.";
  }
}
