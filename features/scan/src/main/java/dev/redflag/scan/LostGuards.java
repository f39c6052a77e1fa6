package dev.redflag.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.scan.Change;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.scan.code.ScannedCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the candidates of the classes from which a change removes synchronization. That may have
 * been their only sign of sharing, so they are scanned again as if they were declared thread-safe.
 */
final class LostGuards {
  private static final String REASON =
      "a method changes it without a common lock, and this change removes synchronization from its class";

  /** The weight of a write that looks like configuration or start-up. */
  private static final double DOUBTFUL = 0.2;

  private LostGuards() {}

  /** Returns the candidates, given the fields for which even a setter counts. */
  static List<Candidate> in(ScannedCode code, Change change, Set<String> fields) {
    if (change.unguarded().isEmpty()) {
      return List.of();
    }
    CodeWalk walk = new CodeWalk(code, NamePattern.of(String.join(":", change.unguarded())));
    walk.run();
    List<Candidate> candidates = new ArrayList<>(StaticScan.candidates(walk));

    walk.log.accesses.forEach(
        (variable, accesses) -> {
          if (variable.path().fields.size() == 1
              && fields.contains(variable.path().last().toString())) {
            unlockedConflict(variable, accesses)
                .ifPresent(conflict -> candidates.add(conflict.describe(walk, 1)));
          }
        });
    return candidates.stream()
        .filter(each -> change.unguarded().contains(rootOf(each)))
        .map(each -> explain(each, change.lostGuardOf(each).orElse(null)))
        .toList();
  }

  private static Optional<Conflict> unlockedConflict(
      AccessLog.Variable variable, Map<AccessLog.Manner, List<CallTrace>> accesses) {
    List<Conflict.Side> sides =
        accesses.entrySet().stream()
            .filter(like -> !like.getKey().isLocked())
            .flatMap(like -> Conflict.Side.of(like.getKey(), like.getValue().stream()).stream())
            .sorted(Comparator.comparing(side -> side.manner().isWrite()))
            .toList();
    return sides.stream()
        .filter(side -> side.manner().isWrite())
        .findFirst()
        .map(
            write ->
                new Conflict(variable, Conflict.Cause.NO_LOCK, write, sides.get(0), 1, DOUBTFUL));
  }

  private static String rootOf(Candidate candidate) {
    String field = candidate.sharedThrough().stream().findFirst().orElse(candidate.variable());
    return field.substring(0, field.lastIndexOf('.'));
  }

  private static Candidate explain(Candidate candidate, Change.@Nullable LostGuard guard) {
    return new Candidate(
        candidate.variable(),
        candidate.object(),
        candidate.sharedThrough(),
        candidate.traits().contains(Candidate.Trait.STATIC) ? null : rootOf(candidate),
        candidate.pattern(),
        candidate.score(),
        guard == null ? REASON : REASON + ": it " + guard.loss(),
        guard == null ? candidate.fix() : guard.fix(),
        candidate.write(),
        candidate.other(),
        null,
        null,
        candidate.traits());
  }
}
