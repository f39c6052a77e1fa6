package dev.redflag.production.datacollider;

import dev.redflag.production.datacollider.LoadedCode.Group;
import dev.redflag.production.runtime.sampling.Chance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the accesses that a batch arms, within the credit. Suspects come first, then classes with
 * an untested near miss, then classes that run in several threads, then classes that run often,
 * then the rest. A class is armed as a whole, so that it is recompiled once and not once per field.
 * {@link #chooseUniformly} is the paper's choice instead.
 */
@NullMarked
final class BatchChooser {
  /** How long one batch may take to choose. */
  private static final long CHOOSING_NANOS = 100_000_000;

  private final LoadedCode code;
  private final Sampling sampling;
  private final BatchBudget budget;
  private final Rotation all;
  private final Rotation suspected;
  private final Rotation nearlyMissed;
  private final Rotation shared;
  private final Rotation running;

  /** By class, whether it accesses a field that can race. */
  private final Map<String, Boolean> examined = new HashMap<>();

  /** The classes of the batch being chosen, and those that must keep their code. */
  private Set<String> changed = Set.of();

  private Set<String> kept = Set.of();
  private long deadline;

  BatchChooser(LoadedCode code, Sampling sampling, BatchBudget budget, long seed) {
    this.code = code;
    this.sampling = sampling;
    this.budget = budget;
    all = new Rotation(new Chance(seed, 1));
    suspected = new Rotation(new Chance(seed, 2));
    shared = new Rotation(new Chance(seed, 3));
    running = new Rotation(new Chance(seed, 4));
    nearlyMissed = new Rotation(new Chance(seed, 6));
  }

  /** Takes in the classes that were loaded, or were seen to run, since the last call. */
  void update(Set<String> sharedClasses, Set<String> withNearMisses) {
    code.scan();
    code.count(all, suspected);
    withNearMisses.stream().filter(code::isKnown).forEach(name -> nearlyMissed.has(name, 1));
    sharedClasses.stream()
        .filter(code::isKnown)
        .forEach(name -> (hasMutableFields(name) ? shared : running).has(name, 1));
    budget.prices().compiled().stream()
        .filter(code::isKnown)
        .filter(this::hasMutableFields)
        .sorted()
        .forEach(name -> running.has(name, 1));
  }

  /**
   * Adds groups to the sampling, and their classes to {@code toChange}.
   *
   * @param wanted how many groups should be armed
   * @param busy the classes that must keep their code
   */
  void choose(int wanted, Set<String> toChange, Set<String> busy) {
    long credit = budget.credit();
    int before = sampling.size();
    beginWithSuspects(wanted, toChange, busy, credit);
    // Classes share their callers, so one large batch discards less than several small ones.
    int most = before < wanted ? Rate.MOST : before;
    choose(nearlyMissed, this::wholeClass, Rate.MOST, credit);
    choose(shared, this::wholeClass, Math.max(most, sampling.size() + 1), credit);
    long rest = budget.creditForRandomCode();
    choose(running, this::wholeClass, most, rest);
    // Most of the other code never runs again, but a class may be inlined without code of its own.
    if (budget.isCreditFull()
        || (changed.isEmpty() && !running.isWaiting() && !shared.isWaiting())) {
      choose(all, this::wholeClass, wanted, rest);
    }
  }

  /**
   * Adds groups that are equally likely, however often their code runs (section 3.1 of the paper).
   * Only the suspects that the user has named come first.
   *
   * @param wanted how many groups should be armed
   * @param toChange receives the classes of the groups
   * @param busy the classes that must keep their code
   */
  void chooseUniformly(int wanted, Set<String> toChange, Set<String> busy) {
    beginWithSuspects(wanted, toChange, busy, budget.credit());
    choose(all, block -> groupsOf(block, code::group), wanted, budget.creditForRandomCode());
  }

  private void beginWithSuspects(int wanted, Set<String> toChange, Set<String> busy, long credit) {
    changed = toChange;
    kept = busy;
    deadline = System.nanoTime() + CHOOSING_NANOS;
    int half = (sampling.size() + wanted + 1) / 2;
    choose(suspected, block -> groupsOf(block, code::suspected), half, credit);
  }

  /** Adds the calls in the classes that may use a collection that has failed. */
  void chooseAfterFailure(Set<String> users, Set<String> toChange, Set<String> busy) {
    changed = toChange;
    kept = busy;
    long credit = budget.creditAfterFailure();
    for (String name : users) {
      if (!busy.contains(name) && priceWith(name) <= credit) {
        arm(List.of(Group.ofCalls(name)), name, credit);
      }
    }
  }

  private boolean hasMutableFields(String className) {
    return examined.computeIfAbsent(
        className, name -> code.groups(name).stream().anyMatch(group -> group.field() != null));
  }

  private List<Group> wholeClass(Rotation.Block block) {
    List<Group> groups = new ArrayList<>(code.groups(block.className()));
    groups.add(Group.ofCalls(block.className()));
    return groups;
  }

  private static List<Group> groupsOf(
      Rotation.Block block, BiFunction<String, Integer, Group> lookUp) {
    return Arrays.stream(block.numbers())
        .mapToObj(number -> lookUp.apply(block.className(), number))
        .filter(Objects::nonNull)
        .toList();
  }

  private void choose(
      Rotation from, Function<Rotation.Block, List<Group>> groups, int wanted, long credit) {
    ClassPrices prices = budget.prices();
    boolean preferred = from != running && from != all;
    from.again();
    long left = from.groups();
    while (left > 0 && sampling.size() < wanted && System.nanoTime() < deadline) {
      if (!preferred && prices.of(changed) + ClassPrices.COLD > credit) {
        return;
      }
      Rotation.Block block = from.next();
      String name = block.className();
      left -= block.numbers().length;
      if (sampling.hasGroupsOf(name) && from != suspected && from != all) {
        continue;
      }
      if (kept.contains(name)) {
        from.putBack(block);
      } else if (priceWith(name) <= credit) {
        arm(groups.apply(block), name, credit);
      } else {
        from.putBack(block);
        if (preferred && !sampling.hasGroupsOf(name)) {
          budget.saveFor(prices.of(List.of(name)));
        }
      }
    }
  }

  /**
   * Arms groups of a class. The other classes that access their fields get hooks as far as the
   * credit goes; a write in the rest is still noticed by the changed value.
   */
  private void arm(List<Group> groups, String className, long credit) {
    List<Group> fresh = new ArrayList<>(groups);
    fresh.removeIf(sampling::contains);
    if (!fresh.isEmpty()) {
      changed.add(className);
    }
    for (Group group : fresh) {
      Map<String, List<FieldName>> touching =
          group.field() == null ? Map.of() : code.touching(className, group.field());
      Map<String, List<FieldName>> watched = new HashMap<>();
      touching.forEach(
          (name, fields) -> {
            if (changed.contains(name) || (!kept.contains(name) && priceWith(name) <= credit)) {
              changed.add(name);
              watched.put(name, fields);
            }
          });
      sampling.add(group, watched);
    }
  }

  private long priceWith(String className) {
    Set<String> classes = new HashSet<>(changed);
    classes.add(className);
    return budget.prices().of(classes);
  }
}
