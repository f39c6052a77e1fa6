package dev.redflag.scan;

import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.scan.Change;
import dev.redflag.instrument.config.NamePattern;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.scan.code.ScannedCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    CodeWalk walk = walk(code, change);
    List<Candidate> candidates = new ArrayList<>(StaticScan.candidates(walk));

    walk.log.accesses.forEach(
        (variable, accesses) -> {
          if (variable.path().fields.size() == 1
              && fields.contains(variable.path().last().toString())) {
            unlockedConflict(variable, accesses, trace -> true)
                .ifPresent(conflict -> candidates.add(conflict.describe(walk, 1)));
          }
        });
    return candidates.stream()
        .filter(each -> change.unguarded().contains(rootOf(each)))
        .map(each -> explain(each, change.lostGuardOf(each).orElse(null)))
        .toList();
  }

  private static CodeWalk walk(ScannedCode code, Change change) {
    CodeWalk walk = new CodeWalk(code, NamePattern.of(String.join(":", change.unguarded())));
    walk.run();
    return walk;
  }

  /**
   * Returns a candidate for each removed lock that the listed ones do not name. Its access had that
   * lock in the base, so it is new even if other methods have always used the variable without one.
   */
  static List<Candidate> ofUnnamedLocks(ScannedCode code, Change change, List<Candidate> listed) {
    List<Change.LostGuard> unnamed = new ArrayList<>(change.lostGuards());
    listed.forEach(each -> change.lostGuardOf(each).ifPresent(unnamed::remove));
    unnamed.removeIf(guard -> Collections.disjoint(guard.members(), change.methods().keySet()));
    if (unnamed.isEmpty()) {
      return List.of();
    }
    CodeWalk walk = walk(code, change);
    Map<String, Candidate> byVariable = new LinkedHashMap<>();
    for (Change.LostGuard guard : unnamed) {
      Predicate<CallTrace> wasLocked =
          trace -> trace.outwards().anyMatch(at -> wasLocked(at, guard, change));
      walk.log.accesses.entrySet().stream()
          .flatMap(each -> unlockedConflict(each.getKey(), each.getValue(), wasLocked).stream())
          .min(
              Comparator.comparing((Conflict each) -> !wasLocked.test(each.write().trace()))
                  .thenComparingInt(each -> each.variable().path().fields.size()))
          .map(conflict -> explain(conflict.describe(walk, 1), guard))
          .ifPresent(candidate -> byVariable.putIfAbsent(candidate.variable(), candidate));
    }
    listed.forEach(each -> byVariable.remove(each.variable()));
    return List.copyOf(byVariable.values());
  }

  private static boolean wasLocked(CallTrace at, Change.LostGuard guard, Change change) {
    String method = at.method().toString();
    CodeSymbol use = at.step().symbol();
    return guard.members().contains(method)
        && change.contains(at.method().frame(at.step()))
        && guard.members().contains(use.owner().replace('/', '.') + '.' + use.name());
  }

  /** Pairs one of the chosen accesses that hold no lock with a write, which may be itself. */
  private static Optional<Conflict> unlockedConflict(
      AccessLog.Variable variable,
      Map<AccessLog.Manner, List<CallTrace>> accesses,
      Predicate<CallTrace> isChosen) {
    List<Conflict.Side> unlocked = sidesOf(accesses, manner -> !manner.isLocked(), isChosen);
    return Stream.concat(
            unlocked.stream().filter(side -> side.manner().isWrite()),
            sidesOf(accesses, manner -> manner.isWrite() && manner.isLocked(), trace -> true)
                .stream())
        .findFirst()
        .filter(write -> !unlocked.isEmpty())
        .map(
            write ->
                new Conflict(
                    variable, Conflict.Cause.NO_LOCK, write, unlocked.get(0), 1, DOUBTFUL));
  }

  /** Returns one access of each manner, with the reads first. */
  private static List<Conflict.Side> sidesOf(
      Map<AccessLog.Manner, List<CallTrace>> accesses,
      Predicate<AccessLog.Manner> manners,
      Predicate<CallTrace> traces) {
    return accesses.entrySet().stream()
        .filter(like -> manners.test(like.getKey()))
        .flatMap(
            like ->
                Conflict.Side.of(like.getKey(), like.getValue().stream().filter(traces)).stream())
        .sorted(Comparator.comparing(side -> side.manner().isWrite()))
        .toList();
  }

  private static String rootOf(Candidate candidate) {
    String field = candidate.sharedThrough().stream().findFirst().orElse(candidate.variable());
    return field.substring(0, field.lastIndexOf('.'));
  }

  private static Candidate explain(Candidate candidate, Change.@Nullable LostGuard guard) {
    return candidate.withExplanation(
        candidate.traits().contains(Candidate.Trait.STATIC) ? null : rootOf(candidate),
        guard == null ? REASON : REASON + ": it " + guard.loss(),
        guard == null ? candidate.fix() : guard.fix());
  }
}
