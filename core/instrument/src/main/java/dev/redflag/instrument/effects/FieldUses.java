package dev.redflag.instrument.effects;

import dev.redflag.instrument.effects.CodeStep.Kind;
import dev.redflag.runtime.race.VariableUse;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;

/** Classifies how methods use a field, or the collection in it. */
public final class FieldUses {
  private static final Pattern ITERATES =
      Pattern.compile("\\w*[iI]terator|forEach|stream|keySet|values|entrySet");
  private static final Pattern CHANGES =
      Pattern.compile(
          "(add|put|set|load|init|append|push|offer|insert|register|remove|clear|compute|merge|poll|pop|sort|fill)([A-Z]\\w*|ialize)?");

  private static final Pattern MAY_BE_MUTABLE =
      Pattern.compile("\\[.*|L(?!java/lang/(String|Integer|Long|Boolean|Class);).*");

  private final String field;
  private final Map<CodeSymbol, List<CodeStep>> methods;

  /**
   * Prepares the analysis of a field, given by its simple name.
   *
   * @param methods the steps of all methods that may use it
   */
  public FieldUses(String field, Map<CodeSymbol, List<CodeStep>> methods) {
    this.field = field;
    this.methods = methods;
  }

  /** Returns how the field itself is used. */
  public VariableUse ofField() {
    return classify(false);
  }

  /** Returns how the collection in the field is used. */
  public VariableUse ofCollection() {
    return classify(true);
  }

  /** Returns true if a step uses the field of another object than the method's receiver. */
  public boolean isOfOtherInstance(CodeStep step) {
    return (step.opcode() == Opcodes.GETFIELD || step.opcode() == Opcodes.PUTFIELD)
        && step.symbol().name().equals(field)
        && !step.operands().get(0).ids().contains(Sources.parameter(0));
  }

  private VariableUse classify(boolean isCollection) {
    EnumSet<VariableUse> uses = EnumSet.of(VariableUse.SINGLE_STEPS);
    Set<CodeSymbol> replacing = new HashSet<>();
    methods.forEach(
        (method, steps) -> {
          if (method.name().startsWith("<")) {
            return;
          }
          List<CodeStep> accesses = accessesIn(steps);
          boolean storesObject = accesses.stream().anyMatch(this::storesObject);
          int write = storesObject ? replacementBefore(steps, this::fills) : -1;
          if (write >= 0) {
            // After a test, the later steps may also run for an object that is in use already.
            boolean isLazy =
                steps.subList(0, write).stream().anyMatch(step -> reads(step) && step.isTested());
            uses.add(isLazy ? VariableUse.UNCLEAR : VariableUse.REPLACE_THEN_FILL);
            replacing.add(method);
            steps.forEach(call -> replacing.add(call.symbol()));
          } else if (storesObject && replacementBefore(steps, FieldUses::mayChange) >= 0) {
            uses.add(VariableUse.UNCLEAR);
          } else {
            uses.add(isCollection ? useOfCollection(steps) : useOfField(accesses));
          }
        });
    if (!replacing.isEmpty()
        && (uses.contains(VariableUse.CHECK_THEN_USE) || isChangedOutside(replacing))) {
      return VariableUse.UNCLEAR;
    }
    return uses.stream().max(VariableUse::compareTo).orElseThrow();
  }

  private boolean isChangedOutside(Set<CodeSymbol> replacing) {
    return methods.entrySet().stream()
        .filter(method -> !method.getKey().name().startsWith("<"))
        .anyMatch(method -> !replacing.contains(method.getKey()) && changes(method.getValue()));
  }

  private List<CodeStep> accessesIn(List<CodeStep> steps) {
    List<CodeStep> accesses = new ArrayList<>();
    for (CodeStep step : steps) {
      if (step.symbol().name().equals(field)) {
        accesses.add(step);
      }
    }
    return accesses;
  }

  private boolean storesObject(CodeStep step) {
    return writes(step)
        && MAY_BE_MUTABLE.matcher(step.symbol().descriptor()).matches()
        && !step.stored().ids().equals(List.of(Sources.NULL));
  }

  /** Returns the index of a write whose object a later step uses in some way, or -1. */
  private int replacementBefore(
      List<CodeStep> steps, BiPredicate<CodeStep, Predicate<Integer>> use) {
    for (int i = 0; i < steps.size(); i++) {
      CodeStep write = steps.get(i);
      if (storesObject(write)) {
        int start = i;
        Predicate<Integer> isObject =
            id ->
                id >= 0
                    && (write.stored().ids().contains(id) || (id > start && reads(steps.get(id))));
        if (steps.subList(i + 1, steps.size()).stream()
            .anyMatch(step -> use.test(step, isObject))) {
          return i;
        }
      }
    }
    return -1;
  }

  /** Returns true if a step changes the object, or runs a helper or a lambda that does. */
  private boolean fills(CodeStep step, Predicate<Integer> isObject) {
    return changes(step, isObject) || changes(methods.getOrDefault(step.symbol(), List.of()));
  }

  private static boolean mayChange(CodeStep step, Predicate<Integer> isObject) {
    return (step.kind() == Kind.LAMBDA
            || (step.kind() == Kind.CALL && step.symbol().descriptor().endsWith("V")))
        && step.operands().stream().flatMap(value -> value.ids().stream()).anyMatch(isObject);
  }

  private boolean changes(List<CodeStep> steps) {
    return steps.stream().anyMatch(step -> changes(step, id -> id >= 0 && reads(steps.get(id))));
  }

  private static boolean changes(CodeStep step, Predicate<Integer> isObject) {
    boolean isChange =
        step.opcode() == Opcodes.PUTFIELD
            || step.kind() == Kind.WRITE_ELEMENT
            || (step.kind() == Kind.CALL
                && !step.operands().isEmpty()
                && CHANGES.matcher(step.symbol().name()).matches());
    return isChange && step.operands().get(0).ids().stream().anyMatch(isObject);
  }

  private VariableUse useOfField(List<CodeStep> steps) {
    boolean isTested = false;
    int reads = 0;
    for (CodeStep step : steps) {
      boolean isReference = step.symbol().descriptor().length() > 1;
      if ((writes(step) && (isTested || reads > 1)) || (reads(step) && isTested && isReference)) {
        return VariableUse.CHECK_THEN_USE;
      } else if (writes(step)) {
        reads = 0;
      } else if (reads(step)) {
        reads++;
        isTested |= step.isTested();
      }
    }
    return VariableUse.SINGLE_STEPS;
  }

  private VariableUse useOfCollection(List<CodeStep> steps) {
    List<CodeStep> uses = new ArrayList<>();
    boolean isUnclear = false;
    for (CodeStep step : steps) {
      for (int i = 0; i < step.operands().size() && step.kind() != Kind.LOCK; i++) {
        if (step.operands().get(i).ids().stream().anyMatch(id -> id >= 0 && reads(steps.get(id)))) {
          uses.add(step);
          isUnclear |= i > 0 || !step.isInstanceCall();
        }
      }
      if (callsHelper(step)) {
        uses.add(step);
      }
      // The iterators of a CopyOnWriteArrayList cannot change it.
      isUnclear |=
          !uses.isEmpty()
              && step.symbol().owner().endsWith("Iterator")
              && CHANGES.matcher(step.symbol().name()).matches();
    }
    if (uses.size() > 1 && uses.get(0).isTested()) {
      return VariableUse.CHECK_THEN_USE;
    } else if (uses.size() > 1 || isUnclear) {
      return VariableUse.UNCLEAR;
    }
    return uses.stream().anyMatch(use -> ITERATES.matcher(use.symbol().name()).matches())
        ? VariableUse.LOOP
        : VariableUse.SINGLE_STEPS;
  }

  private boolean callsHelper(CodeStep step) {
    return reachesField(step, new HashSet<>());
  }

  private boolean reachesField(CodeStep call, Set<CodeSymbol> seen) {
    return !stepsCalledBy(call).isEmpty()
        && seen.add(call.symbol())
        && stepsCalledBy(call).stream().anyMatch(step -> reads(step) || reachesField(step, seen));
  }

  private List<CodeStep> stepsCalledBy(CodeStep step) {
    return (step.kind() == Kind.CALL && !step.symbol().name().equals("<init>"))
        ? methods.getOrDefault(step.symbol(), List.of())
        : List.of();
  }

  private boolean reads(CodeStep step) {
    return step.kind() == Kind.READ && step.symbol().name().equals(field);
  }

  private boolean writes(CodeStep step) {
    return step.kind() == Kind.WRITE && step.symbol().name().equals(field);
  }
}
