package dev.redflag.deep;

import dev.redflag.analysis.finding.Evidence;
import dev.redflag.analysis.finding.Finding;
import dev.redflag.analysis.finding.FindingContext;
import dev.redflag.analysis.finding.NameKind;
import dev.redflag.analysis.finding.Problem;
import dev.redflag.analysis.finding.RaceGroup;
import dev.redflag.analysis.finding.Result;
import dev.redflag.analysis.scan.Change;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** The base lacks it, but has other races in the same test, and the change is nowhere near. */
    UNCLEAR,

    /** Its tests could not run on the base. */
    UNKNOWN
  }

  private static final String UNCLEAR =
      "Its test has other races on the base too, and no changed code is on its stack traces, so it may be older than this change.";

  private final Map<String, Age> ages = new HashMap<>();

  /** By id, the findings whose weight or advice the comparison has changed. */
  private final Map<String, Finding> judged = new HashMap<>();

  private final Map<String, Change.LostGuard> causes = new HashMap<>();

  boolean has(Result result) {
    return ages.containsKey(result.id());
  }

  boolean hasLostGuard(Result result) {
    return causes.containsKey(result.id());
  }

  Age ageOf(Result result) {
    return ages.getOrDefault(result.id(), Age.UNKNOWN);
  }

  /** Judges a result, given what the base has shown if its tests were run there. */
  void add(BaseRuns.Sighting sighting, BaseRuns.@Nullable Outcome base, Change change) {
    Result result = sighting.result();
    Age age = base == null ? Age.UNKNOWN : ageOf(sighting, base, change);
    ages.put(result.id(), age);
    if (result instanceof Finding finding && age == Age.UNCLEAR) {
      judged.put(finding.id(), finding.suspected(UNCLEAR));
    }
    if (!(result instanceof Finding finding) || age != Age.ABSENT_FROM_BASE) {
      return;
    }
    Optional<Change.LostGuard> lost = change.lostGuardOf(finding);
    lost.ifPresent(guard -> causes.put(finding.id(), guard));
    if (lost.isPresent()) {
      judged.put(finding.id(), withFix(finding, lost.get().fix()));
    } else if (sighting.step() == DeepStep.SHARING) {
      judged.put(
          finding.id(),
          finding.suspected(
              "Before this change, two threads could safely share one instance. Now that is unsafe. If the class is meant to be shared, annotate it with @ThreadSafe or name it in the option threadSafe."));
    }
  }

  private static Finding withFix(Finding finding, String fix) {
    FindingContext context = finding.context().withFix(fix);
    Evidence evidence = context.evidence();
    return finding.withContext(
        evidence == null ? context : context.withEvidence(evidence.withFix(fix)));
  }

  private static Age ageOf(BaseRuns.Sighting sighting, BaseRuns.Outcome base, Change change) {
    Result result = sighting.result();
    boolean isGuess = sighting.step() == DeepStep.SHARING;
    for (Result old : base.results()) {
      if (isSame(old, result, change) || (isGuess && variableOf(old).equals(variableOf(result)))) {
        return isGuess ? Age.NEVER_SAFE : Age.OLDER;
      }
    }
    if (isGuess
        && change.lostGuardOf(result).isEmpty()
        && sharesGuessedClass(result, base.results(), sighting.origin().guesses)) {
      return Age.NEVER_SAFE;
    }
    if (!base.isComplete()) {
      return Age.UNKNOWN;
    }
    // Which effects of an old race a run shows depends on its schedule.
    boolean isInRacingTest =
        base.results().stream()
            .anyMatch(
                old ->
                    old instanceof Finding
                        && !old.isInDependency()
                        && !Collections.disjoint(old.tests(), result.tests()));
    return (result instanceof Finding && !isGuess && isInRacingTest && !change.touches(result))
        ? Age.UNCLEAR
        : Age.ABSENT_FROM_BASE;
  }

  /**
   * Returns true if two results have one cause. The same variable, or the same class, may have an
   * old race and a new one in the changed code.
   */
  private static boolean isSame(Result old, Result result, Change change) {
    if (keyOf(old).equals(keyOf(result))) {
      return true;
    } else if (variableOf(old).equals(variableOf(result))) {
      return !change.touches(result);
    }
    return old instanceof Finding past
        && result instanceof Finding finding
        && past.kind() == Finding.Kind.FIELD
        && finding.kind() == Finding.Kind.FIELD
        && past.namesOf(NameKind.CLASS).equals(finding.namesOf(NameKind.CLASS))
        && !change.classes().containsKey(finding.namesOf(NameKind.CLASS).get(0))
        && !change.holds(finding);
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
      Result result, Collection<Result> others, Guesses guessed) {
    List<String> own = guessedClassesOf(result, guessed);
    return others.stream()
        .flatMap(other -> guessedClassesOf(other, guessed).stream())
        .anyMatch(own::contains);
  }

  private static List<String> guessedClassesOf(Result result, Guesses guessed) {
    return result instanceof Finding finding ? guessed.behind(finding) : List.of();
  }

  /**
   * Returns a finding of a repetition with the weight and the advice that the comparison gives it.
   */
  Finding judge(Finding finding) {
    return judged.getOrDefault(finding.id(), finding);
  }

  /** Returns the sentence on why a result counts as new, or null if there is nothing to add. */
  @Nullable String causeOf(Result result) {
    if (!has(result) && result.family() != Result.Family.CANDIDATE) {
      return "It was not compared with the base, so it counts as new.";
    } else if (ages.get(result.id()) == Age.UNKNOWN) {
      return "Its test could not run on the base, so it counts as new.";
    } else if (ages.get(result.id()) == Age.UNCLEAR) {
      return UNCLEAR;
    }
    Change.LostGuard guard = causes.get(result.id());
    return guard == null
        ? null
        : "This change " + guard.loss() + ". Before it, the same tests did not show this.";
  }
}
