package dev.redflag.scan;

import dev.redflag.analysis.finding.Advice;
import dev.redflag.analysis.finding.Candidate;
import dev.redflag.analysis.finding.RaceClass;
import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.JdkEffects;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.runtime.race.VariableUse;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedField;
import dev.redflag.scan.code.ScannedMethod;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Finds the plain maps that a query fills in a class that is otherwise immutable. Nothing marks
 * such a class as shared, but its callers have every reason to share it.
 */
record HiddenCaches(CodeWalk walk, ScannedClass type) {
  private static final int SCORE = 20;
  private static final int SCORE_IN_CHANGE = 60;
  private static final Set<String> LOOK_UPS = Set.of("get", "containsKey");
  private static final Set<String> EVICTIONS = Set.of("clear", "remove");

  private record Fill(ScannedMethod method, CodeStep step, String map) {}

  private record Caches(Map<ScannedField, Fill> fills, boolean hasOtherState) {}

  /**
   * Returns the candidates. Only those of a change are likely. A change also shows a cache in a
   * class with other state that changes, because that is often only configuration.
   */
  static List<Candidate> in(CodeWalk walk, Set<String> changedFields) {
    List<Candidate> candidates = new ArrayList<>();
    for (ScannedClass type : walk.code.classes()) {
      if (type.isChecked
          && !type.isAnonymous
          && !type.annotations.contains("NotThreadSafe")
          && type.methods.values().stream().noneMatch(ScannedMethod::locks)) {
        Caches caches = new HiddenCaches(walk, type).find();
        caches.fills.forEach(
            (field, fill) -> {
              boolean isNew = changedFields.contains(field.toString());
              if (isNew || !caches.hasOtherState) {
                candidates.add(describe(field, fill, isNew, caches.hasOtherState));
              }
            });
      }
    }
    return candidates;
  }

  private Caches find() {
    boolean hasOtherState = false;
    Map<ScannedField, Fill> fills = new LinkedHashMap<>();
    for (ScannedMethod method : type.methods.values()) {
      for (CodeStep step : isPartOfConstruction(method) ? List.<CodeStep>of() : method.steps) {
        if (step.kind() == CodeStep.Kind.WRITE
            && ownField(step) != null
            && !method.initializes(step)) {
          hasOtherState = true;
        }
        ScannedField field = receiverOf(method, step);
        String object = field == null ? null : unsafeClassIn(field);
        if (field == null
            || object == null
            || !JdkEffects.onReceiver(object, step.symbol()).equals(JdkEffects.Effect.WRITE)) {
          continue;
        }
        if (object.endsWith("Map") && fillsCache(method, step, field)) {
          fills.putIfAbsent(field, new Fill(method, step, object.replace('/', '.')));
        } else if (!EVICTIONS.contains(step.symbol().name())) {
          hasOtherState = true;
        }
      }
    }
    return new Caches(fills, hasOtherState);
  }

  private boolean isPartOfConstruction(ScannedMethod method) {
    Set<ScannedMethod> callers = walk.entries.callersOf(method);
    return method.isInitializer()
        || (method.is(Opcodes.ACC_PRIVATE)
            && !callers.isEmpty()
            && callers.stream().allMatch(ScannedMethod::isInitializer));
  }

  private @Nullable ScannedField ownField(CodeStep access) {
    ScannedField field = walk.code.field(access.symbol());
    return (field != null && field.owner.equals(type) && !field.is(Opcodes.ACC_STATIC))
        ? field
        : null;
  }

  /** Returns the field on whose object a step calls a method, if it does. */
  private @Nullable ScannedField receiverOf(ScannedMethod method, CodeStep step) {
    List<CodeStep> producers =
        step.isInstanceCall() ? method.producers(step.operands().get(0)) : List.of();
    return (producers.size() == 1 && producers.get(0).kind() == CodeStep.Kind.READ)
        ? ownField(producers.get(0))
        : null;
  }

  private @Nullable String unsafeClassIn(ScannedField field) {
    FieldContents.Contents contents = walk.contents.of(field, false);
    return contents.traits().contains(FieldContents.Trait.SYNCHRONIZED_WRAPPER)
        ? null
        : walk.contents.unsafeClass(contents, field.symbol.valueClass());
  }

  /** A builder returns itself, and a registry stores its argument. */
  private boolean fillsCache(ScannedMethod method, CodeStep step, ScannedField field) {
    String descriptor = method.symbol.descriptor();
    boolean returnsItself =
        method.steps.stream()
            .anyMatch(
                each ->
                    each.kind() == CodeStep.Kind.RETURN
                        && !each.operands().isEmpty()
                        && each.stored().ids().equals(List.of(Sources.parameter(0))));
    if (descriptor.endsWith(")V") || returnsItself || walk.entries.isLockedByCallers(method)) {
      return false;
    }
    return step.symbol().name().equals("computeIfAbsent")
        || (step.symbol().name().equals("put")
            && step.stored().ids().stream().noneMatch(id -> Sources.parameter(id) >= 0)
            && method.steps.subList(0, method.indexOf(step)).stream()
                .anyMatch(
                    each ->
                        LOOK_UPS.contains(each.symbol().name())
                            && field.equals(receiverOf(method, each))));
  }

  private static Candidate describe(
      ScannedField field, Fill fill, boolean isNew, boolean hasOtherState) {
    String frame = fill.method.frame(fill.step);
    boolean isLikely = isNew && !hasOtherState;
    Candidate.Use use =
        new Candidate.Use(
            true,
            List.of(),
            List.of(frame),
            false,
            "calling "
                + fill.step.symbol().owner().replace('/', '.')
                + '.'
                + fill.step.symbol().name(),
            null,
            null);
    return new Candidate(
        field.toString(),
        fill.map,
        List.of(field.toString()),
        field.owner.toString(),
        RaceClass.COLLECTION_MISUSE,
        isLikely ? SCORE_IN_CHANGE : SCORE,
        hasOtherState
            ? "a query fills this cache without a lock, which is a race if threads share the object"
            : (isNew ? "this change makes the class unsafe to share: it looks" : "its class looks")
                + " immutable, but a query fills this cache without a lock",
        Advice.ofCollection(fill.map, VariableUse.SINGLE_STEPS),
        use,
        use,
        null,
        null,
        isLikely ? Set.of(Candidate.Trait.LIKELY) : Set.of());
  }
}
