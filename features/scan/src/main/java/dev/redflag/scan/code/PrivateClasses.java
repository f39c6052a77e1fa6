package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Decides which methods of private and local classes no code outside the scan can call. */
public final class PrivateClasses {
  /**
   * The methods of the JDK's collections and streams that run a callback at once, and do not keep
   * it.
   */
  private static final Pattern RUNS_AT_ONCE =
      Pattern.compile("forEach|removeIf|replaceAll|sort|compute\\w*|ifPresent");

  private final ScannedCode code;
  private final Map<String, List<ScannedClass>> nests;
  private final Set<ScannedClass> callbacks = new HashSet<>();

  private record Value(ScannedMethod method, int id) {}

  PrivateClasses(ScannedCode code) {
    this.code = code;
    nests = code.classes().stream().collect(Collectors.groupingBy(type -> type.nest));
    Set<ScannedClass> kept = new HashSet<>();
    for (ScannedClass type : code.classes()) {
      type.supertypes.forEach(name -> kept.add(code.find(name)));
      for (ScannedMethod method : type.methods.values()) {
        for (int id = 0; id < method.steps.size(); id++) {
          CodeStep step = method.steps.get(id);
          boolean creates =
              step.kind() == CodeStep.Kind.NEW
                  || (step.kind() == CodeStep.Kind.LAMBDA && step.symbol().name().equals("<init>"));
          ScannedClass created = creates ? code.find(step.symbol().owner()) : null;
          if (created != null && created.isPrivate && hasSupertype(created)) {
            boolean isKept =
                step.kind() == CodeStep.Kind.LAMBDA
                    || isKept(new Value(method, id), new HashSet<>());
            (isKept || keepsItself(created) ? kept : callbacks).add(created);
          }
        }
      }
    }
    callbacks.removeAll(kept);
  }

  /**
   * Returns true if no object of a class gets to code that the walk does not follow. Its methods
   * then run only under the locks of their known callers.
   */
  public boolean isCallback(@Nullable ScannedClass type) {
    return callbacks.contains(type);
  }

  /** Returns true if only the calls that the walk follows can reach a method of a class. */
  boolean hides(ScannedClass type, ScannedMethod method) {
    return isCallback(type)
        || (type.isPrivate
            && method.owner.equals(type)
            && method.annotations.isEmpty()
            && !mayOverride(method));
  }

  private static boolean hasSupertype(ScannedClass type) {
    return !type.supertypes.equals(List.of("java/lang/Object"));
  }

  private boolean mayOverride(ScannedMethod method) {
    return code.ancestors(method.owner.name).stream()
        .flatMap(type -> type.supertypes.stream())
        .anyMatch(
            name -> {
              ScannedClass above = code.find(name);
              return above == null
                  ? mayDeclare(name, method.name)
                  : above.methods.containsKey(method.symbol.signature());
            });
  }

  /** Of the classes that were not scanned, only the JDK's are known. */
  private static boolean mayDeclare(String type, String method) {
    try {
      Class<?> c =
          Class.forName(type.replace('/', '.'), false, ClassLoader.getPlatformClassLoader());
      return Stream.concat(
              Stream.of(c.getMethods()),
              Stream.<Class<?>>iterate(c, above -> above != null, Class::getSuperclass)
                  .flatMap(above -> Stream.of(above.getDeclaredMethods())))
          .map(Method::getName)
          .anyMatch(method::equals);
    } catch (ClassNotFoundException | LinkageError e) {
      return true;
    }
  }

  private boolean keepsItself(ScannedClass type) {
    return !code.externalBase(type.name).equals("java/lang/Object")
        || code.ancestors(type.name).stream()
            .flatMap(above -> above.methods.values().stream())
            .filter(method -> !method.is(Opcodes.ACC_STATIC))
            .anyMatch(method -> isKept(new Value(method, Sources.parameter(0)), new HashSet<>()));
  }

  private boolean isKept(Value value, Set<Value> seen) {
    if (!seen.add(value)) {
      return false;
    }
    for (CodeStep step : value.method.steps) {
      for (int i = 0; i < step.operands().size(); i++) {
        if (step.operands().get(i).ids().contains(value.id) && keeps(step, i, seen)) {
          return true;
        }
      }
    }
    return false;
  }

  /** The walk knows the class in a field with one assignment, and so follows the calls on it. */
  private boolean isOnlyCalled(ScannedField field) {
    int writes = 0;
    for (ScannedClass type : nests.getOrDefault(field.owner.nest, List.of())) {
      for (ScannedMethod method : type.methods.values()) {
        for (CodeStep step : method.steps) {
          writes +=
              step.kind() == CodeStep.Kind.WRITE && step.symbol().equals(field.symbol) ? 1 : 0;
          boolean passesOn =
              step.operands().stream()
                  .skip(step.isInstanceCall() ? 1 : 0)
                  .flatMap(operand -> method.producers(operand).stream())
                  .anyMatch(read -> read.symbol().equals(field.symbol));
          if (passesOn) {
            return false;
          }
        }
      }
    }
    return writes == 1;
  }

  private boolean keeps(CodeStep step, int operand, Set<Value> seen) {
    ScannedField field =
        (step.opcode() == Opcodes.PUTFIELD && operand == 1) ? code.field(step.symbol()) : null;
    if (field != null && field.is(Opcodes.ACC_PRIVATE) && field.is(Opcodes.ACC_FINAL)) {
      return !isOnlyCalled(field);
    } else if (step.kind() != CodeStep.Kind.CALL) {
      return operand > 0
          || (step.opcode() != Opcodes.GETFIELD && step.opcode() != Opcodes.PUTFIELD);
    } else if (operand == 0 && step.isInstanceCall()) {
      return false;
    }
    List<ScannedMethod> targets = code.targets(step.symbol());
    return targets.isEmpty()
        ? !(step.symbol().owner().startsWith("java/")
            && RUNS_AT_ONCE.matcher(step.symbol().name()).matches())
        : targets.stream()
            .anyMatch(
                target ->
                    target.steps.isEmpty()
                        || isKept(new Value(target, Sources.parameter(operand)), seen));
  }
}
