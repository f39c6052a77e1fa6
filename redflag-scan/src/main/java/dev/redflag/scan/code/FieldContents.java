package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.JdkEffects;
import dev.redflag.instrument.effects.Sources;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Finds out which objects the code stores in each field, and in the collection that it holds. */
public final class FieldContents {
  private static final int MAX_DEPTH = 4;
  private static final Set<String> STORES = Set.of("put", "putIfAbsent", "computeIfAbsent", "add");

  /** The collection factories of Guava, Kotlin and the streams. */
  private static final Pattern FACTORY =
      Pattern.compile(
          "(?:mutable|toMutable|to|synchronized(?:Sorted|Navigable)?)(List|Set|Map|Collection)(?:Of)?");

  /** What is known about the stored objects, besides their classes. */
  public enum Trait {
    /** One of them is created elsewhere, so another field may hold it too. */
    FOREIGN,
    SYNCHRONIZED_WRAPPER,
    ACCESS_ORDER,
    READ_LOCK
  }

  /** The objects in one field, or the elements of those. */
  public record Contents(Set<String> classes, Set<Trait> traits) {
    public static final Contents UNKNOWN = new Contents(Set.of(), Set.of(Trait.FOREIGN));
  }

  private record Slot(ScannedField field, boolean elements) {}

  private final ScannedCode code;
  private final Map<Slot, Contents> slots = new HashMap<>();

  /** Reads all assignments. */
  public FieldContents(ScannedCode code) {
    this.code = code;
    for (ScannedClass type : code.classes()) {
      for (ScannedMethod method : type.methods.values()) {
        for (CodeStep step : method.steps) {
          if (step.kind() == CodeStep.Kind.WRITE && step.symbol().descriptor().length() > 1) {
            store(step.symbol(), false, method, step.stored());
          } else if (step.isInstanceCall() && STORES.contains(step.symbol().name())) {
            method
                .producers(step.operands().get(0))
                .forEach(read -> store(read.symbol(), true, method, step.stored()));
          }
        }
      }
    }
  }

  /** Returns what a field holds, or what the collection in it holds. */
  public Contents of(ScannedField field, boolean elements) {
    return slots.getOrDefault(new Slot(field, elements), Contents.UNKNOWN);
  }

  /** Returns the JDK class that makes some contents unsafe, unless others are concurrent. */
  public @Nullable String unsafeClass(Contents contents, String declared) {
    String base = code.externalBase(declared);
    String unsafe = null;
    for (String name : contents.classes) {
      String stored = code.externalBase(name);
      if (stored.contains("/concurrent/")) {
        return null;
      } else if (unsafe == null && JdkEffects.isUnsafe(stored)) {
        unsafe = stored;
      }
    }
    return base.contains("/concurrent/")
        ? null
        : (unsafe == null && JdkEffects.isUnsafe(base)) ? base : unsafe;
  }

  private void store(CodeSymbol symbol, boolean elements, ScannedMethod method, Sources value) {
    ScannedField field = code.field(symbol);
    if (field != null) {
      trace(
          method,
          value,
          slots.computeIfAbsent(
              new Slot(field, elements), key -> new Contents(new TreeSet<>(), new HashSet<>())),
          0);
    }
  }

  private void trace(ScannedMethod method, Sources value, Contents into, int depth) {
    for (int id : value.ids()) {
      CodeStep step = (id < 0 || depth > MAX_DEPTH) ? null : method.steps.get(id);
      if (step != null
          && (step.kind() == CodeStep.Kind.NEW || step.symbol().name().equals("<init>"))) {
        into.classes.add(step.symbol().owner());
        if (code.externalBase(step.symbol().owner()).equals("java/util/LinkedHashMap")
            && method.steps.stream()
                .anyMatch(
                    call ->
                        call.isInstanceCall()
                            && call.operands().get(0).ids().contains(id)
                            && call.symbol().descriptor().contains("IFZ"))) {
          into.traits.add(Trait.ACCESS_ORDER);
        }
      } else if (step != null
          && (step.kind() == CodeStep.Kind.CALL || step.kind() == CodeStep.Kind.LAMBDA)) {
        traceCall(method, step, into, depth + 1);
      } else if (id != Sources.NULL) {
        into.traits.add(Trait.FOREIGN);
        if (method.isInitializer() && Sources.parameter(id) > 0 && depth < MAX_DEPTH) {
          traceArgument(method, Sources.parameter(id), into, depth + 2);
        }
      }
    }
  }

  /**
   * Follows a constructor's parameter into the other constructors and the factories of its class.
   */
  private void traceArgument(ScannedMethod constructor, int index, Contents into, int depth) {
    for (ScannedMethod caller : constructor.owner.methods.values()) {
      if (caller.isInitializer() || caller.is(Opcodes.ACC_STATIC)) {
        caller.steps.stream()
            .filter(call -> call.isInstanceCall() && call.symbol().equals(constructor.symbol))
            .limit(MAX_DEPTH)
            .forEach(call -> trace(caller, call.operands().get(index), into, depth));
      }
    }
  }

  private void traceCall(ScannedMethod method, CodeStep step, Contents into, int depth) {
    CodeSymbol call = step.symbol();
    ScannedMethod target = code.method(call.owner(), call);
    Matcher factory = FACTORY.matcher(call.name());
    if (target != null) {
      target.steps.stream()
          .filter(exit -> exit.opcode() == Opcodes.ARETURN)
          .limit(MAX_DEPTH)
          .forEach(exit -> trace(target, exit.stored(), into, depth));
    } else if (factory.matches() && step.opcode() == Opcodes.INVOKESTATIC) {
      into.classes.add(
          call.name().contains("Map")
              ? "java/util/HashMap"
              : call.name().contains("Set") ? "java/util/HashSet" : "java/util/ArrayList");
      if (call.name().startsWith("synchronized")) {
        into.traits.add(Trait.SYNCHRONIZED_WRAPPER);
      }
    } else if ((call.name().equals("collect") || call.name().equals("newSetFromMap"))
        && !step.operands().isEmpty()) {
      trace(method, step.stored(), into, depth);
    } else {
      into.classes.add(call.valueClass());
      into.traits.add(Trait.FOREIGN);
      if (call.name().equals("readLock")) {
        into.traits.add(Trait.READ_LOCK);
      }
    }
  }
}
