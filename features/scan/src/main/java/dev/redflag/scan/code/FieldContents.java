package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.JdkEffects;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.roles.RoleFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldNode;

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
    READ_LOCK,
    /** It is an executor with one thread. */
    SINGLE_THREAD
  }

  /** The objects in one field, or the elements of those. */
  public record Contents(Set<String> classes, Set<Trait> traits) {
    public static final Contents UNKNOWN = new Contents(Set.of(), Set.of(Trait.FOREIGN));
  }

  private record Slot(ScannedField field, boolean elements) {}

  private record Call(ScannedMethod caller, CodeStep step) {}

  private final ScannedCode code;
  private final Map<CodeSymbol, List<Call>> creations = new HashMap<>();
  private final IdentityHashMap<CodeStep, ScannedField> locals = new IdentityHashMap<>();
  private final Map<Slot, Contents> slots = new HashMap<>();

  /** Reads all assignments. */
  public FieldContents(ScannedCode code) {
    this.code = code;
    for (ScannedClass type : code.classes()) {
      for (ScannedMethod method : type.methods.values()) {
        for (CodeStep step : method.steps) {
          if (step.opcode() == Opcodes.INVOKESPECIAL
              && step.kind() == CodeStep.Kind.CALL
              && step.symbol().descriptor().contains("Ljava/")
              && step.symbol().name().equals("<init>")) {
            creations
                .computeIfAbsent(step.symbol(), key -> new ArrayList<>(2))
                .add(new Call(method, step));
          }
        }
      }
    }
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

  /** Returns what is known about the result of a step. */
  public Contents of(ScannedMethod method, CodeStep made) {
    ScannedField field = made.kind() == CodeStep.Kind.READ ? code.field(made.symbol()) : null;
    if (field != null) {
      return of(field, false);
    }
    Contents contents = new Contents(new TreeSet<>(), new HashSet<>());
    trace(method, new Sources(1, List.of(method.indexOf(made)), 0), contents, 0);
    return contents;
  }

  /**
   * Returns a field that stands for the local variable with a new object, as {@code run$HashMap}.
   */
  public ScannedField local(ScannedMethod method, CodeStep creation) {
    ScannedField field = locals.get(creation);
    if (field == null) {
      String type = creation.symbol().owner();
      long earlier =
          method.steps.subList(0, method.indexOf(creation)).stream()
              .filter(
                  step ->
                      step.kind() == CodeStep.Kind.NEW && step.symbol().equals(creation.symbol()))
              .count();
      String name =
          method.name.replaceAll("[<>]", "")
              + '$'
              + (type.isEmpty() ? "array" : type.replaceAll(".*[/$]", ""))
              + (earlier == 0 ? "" : earlier + 1);
      String descriptor = type.isEmpty() ? "[I" : 'L' + type + ';';
      field =
          new ScannedField(
              method.owner, new FieldNode(Opcodes.ACC_FINAL, name, descriptor, null, null));
      locals.put(creation, field);
      slots.put(new Slot(field, false), of(method, creation));
    }
    return field;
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
        for (CodeStep call : step.symbol().owner().isEmpty() ? List.<CodeStep>of() : method.steps) {
          if (call.opcode() == Opcodes.INVOKESPECIAL
              && call.isInstanceCall()
              && call.operands().get(0).ids().contains(id)) {
            addTraits(call, into);
          }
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

  /** Adds what the arguments of a constructor or a factory say about its result. */
  private void addTraits(CodeStep call, Contents into) {
    String owner = call.symbol().owner();
    String name = call.symbol().name();
    List<Sources> arguments =
        call.operands().subList(call.isInstanceCall() ? 1 : 0, call.operands().size());
    int threads = call.symbol().descriptor().startsWith("(II") ? 1 : 0; // The maximum is second.
    if (code.externalBase(owner).equals("java/util/LinkedHashMap")
        && mayChooseAccessOrder(call.symbol().descriptor(), arguments)) {
      into.traits.add(Trait.ACCESS_ORDER);
    } else if (name.equals("readLock")) {
      into.traits.add(Trait.READ_LOCK);
    } else if (RoleFact.TASK_RUNNER.lists(owner)
        && (RoleFact.SINGLE_THREAD_RUNNER.lists(name.equals("<init>") ? owner : name)
            || (arguments.size() > threads && arguments.get(threads).has(Sources.ONE)))) {
      into.traits.add(Trait.SINGLE_THREAD);
    }
  }

  /** The flag follows the capacity and the load factor, also in the constructor of a subclass. */
  private static boolean mayChooseAccessOrder(String descriptor, List<Sources> arguments) {
    Type[] types = Type.getArgumentTypes(descriptor);
    for (int i = 1; i < types.length; i++) {
      if (types[i - 1].equals(Type.FLOAT_TYPE) && types[i].equals(Type.BOOLEAN_TYPE)) {
        return !arguments.get(i).has(Sources.ZERO);
      }
    }
    return false;
  }

  /** Follows a constructor's parameter into its first few callers. */
  private void traceArgument(ScannedMethod constructor, int index, Contents into, int depth) {
    creations.getOrDefault(constructor.symbol, List.of()).stream()
        .limit(MAX_DEPTH)
        .forEach(call -> trace(call.caller, call.step.operands().get(index), into, depth));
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
    } else if (call.owner().endsWith("/Collectors") && call.descriptor().contains("Supplier;")) {
      int index = call.name().startsWith("to") ? step.operands().size() - 1 : 1;
      trace(method, step.operands().get(Math.min(index, step.operands().size() - 1)), into, depth);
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
      addTraits(step, into);
    }
  }
}
