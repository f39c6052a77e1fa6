package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.instrument.roles.MethodRole;
import dev.redflag.instrument.roles.MethodRole.Guard;
import dev.redflag.instrument.roles.MethodRole.Purpose;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.code.SharedClasses.Sign;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.objectweb.asm.Opcodes;

/** Decides which methods are called from outside the scanned code, and when. */
public final class EntryMethods {
  /** When code runs. A method passes its phase on to those that it calls. */
  public enum Phase {
    /** In any number of threads at once. */
    OPERATION,
    /** Like an operation, but its name suggests that it is meant for start-up or for the end. */
    REGISTRATION,
    /** In a background task, which overlaps operations but not itself. */
    TASK,
    /** In a setter or lifecycle method. It overlaps operations only if it takes a lock. */
    SETTING,
    /** Before or after all other use. */
    ALONE
  }

  public final PrivateClasses privateClasses;

  private final ScannedCode code;
  private final SharedClasses shared;
  private final TaskStarts tasks;
  private final Map<ScannedMethod, MethodRole> roles = new ConcurrentHashMap<>();

  private final Map<ScannedMethod, Set<ScannedMethod>> callers = new HashMap<>();
  private final Map<ScannedMethod, Phase> phases = new ConcurrentHashMap<>();

  private final Map<ScannedClass, List<ScannedMethod>> entries = new ConcurrentHashMap<>();

  private final Set<ScannedClass> userInterface = new HashSet<>();

  /** The methods whose receiver a caller in another class locks for the call. */
  private final Set<ScannedMethod> lockedByClients = new HashSet<>();

  /** Reads all calls. */
  public EntryMethods(ScannedCode code, SharedClasses shared, TaskStarts tasks) {
    this.tasks = tasks;
    this.code = code;
    this.shared = shared;
    privateClasses = new PrivateClasses(code);

    for (ScannedClass type : code.classes()) {
      if (code.inherits(type, RoleFact.EVENT_THREAD_TYPE::lists)) {
        userInterface.add(type);
      }
      for (ScannedMethod method : type.methods.values()) {
        for (CodeStep step : method.steps) {
          if ((step.kind() == CodeStep.Kind.CALL || step.kind() == CodeStep.Kind.LAMBDA)
              && !step.symbol().equals(method.symbol)) {
            for (ScannedMethod target : code.targets(step.symbol())) {
              callers.computeIfAbsent(target, key -> new LinkedHashSet<>()).add(method);
              if (method.locksReceiverOf(step)
                  && !code.ancestors(type.nest).contains(target.owner)) {
                lockedByClients.add(target);
              }
            }
          }
        }
      }
    }
    code.classes().stream()
        .collect(
            Collectors.groupingBy(type -> type.name.substring(0, type.name.lastIndexOf('/') + 1)))
        .values()
        .parallelStream()
        .forEach(this::decidePhases);
    code.classes().parallelStream().forEach(type -> entries.put(type, findEntries(type)));
  }

  /** Returns the entries of a class. Those of a shared class include the inherited ones. */
  public List<ScannedMethod> of(ScannedClass type) {
    return entries.getOrDefault(type, List.of());
  }

  private List<ScannedMethod> findEntries(ScannedClass type) {
    Collection<ScannedClass> declaring =
        shared.signOf(type) == Sign.NONE ? List.of(type) : code.ancestors(type.name);
    return declaring.stream()
        .flatMap(above -> above.methods.values().stream())
        .filter(
            method ->
                method.owner.equals(type)
                    || (!method.isInitializer()
                        && !method.is(Opcodes.ACC_STATIC)
                        && method.equals(code.method(type.name, method.symbol))))
        .filter(method -> isEntry(type, method))
        .toList();
  }

  private boolean isEntry(ScannedClass type, ScannedMethod method) {
    if (method.steps.isEmpty()
        || type.isAnonymous
        || (method.is(Opcodes.ACC_SYNTHETIC) && !method.is(Opcodes.ACC_BRIDGE))
        || (tasks.isTaskClass(type) && method.equals(tasks.bodyOf(type.name)))) {
      return false;
    } else if (roleOf(method).isCalledByContainer()) {
      return true;
    } else if (method.is(Opcodes.ACC_PRIVATE)
        || privateClasses.hides(type, method)
        || (shared.signOf(type) == Sign.LOCKS && lockedByClients.contains(method))) {
      return false;
    } else if (shared.signOf(type) == Sign.BEAN
        && (hasOutsideCaller(method) || isOnlyCalledAtStartUp(method))) {
      return false;
    } else if (isPublic(method)) {
      return (type.is(Opcodes.ACC_PUBLIC) && !type.fields.containsKey("this$0"))
          || !callers.containsKey(method);
    }
    // Beside public methods, one that nothing calls is for tests or subclasses.
    boolean mayBeUsed =
        method.isInitializer()
            || shared.signOf(type).isByDesign()
            || (!method.is(Opcodes.ACC_PROTECTED)
                && type.methods.values().stream()
                    .noneMatch(
                        other ->
                            isPublic(other)
                                && !other.isInitializer()
                                && !other.name.equals("main")));
    return mayBeUsed && !callers.containsKey(method);
  }

  /** Nested classes are inside. One of them resumes each of Kotlin's suspending functions. */
  private boolean hasOutsideCaller(ScannedMethod method) {
    return callers.getOrDefault(method, Set.of()).stream()
        .anyMatch(
            caller ->
                !caller.owner.equals(method.owner)
                    && !caller.owner.name.startsWith(method.owner.name + "$"));
  }

  /** Kotlin's internal methods are public only in form. */
  private static boolean isPublic(ScannedMethod method) {
    return method.is(Opcodes.ACC_PUBLIC) && !method.name.contains("$");
  }

  /** Returns the phase in which an entry is called. */
  public Phase phaseOf(ScannedMethod method) {
    Phase phase = declaredPhase(method);
    boolean fillsAtStartUp =
        (phase == Phase.REGISTRATION
                || (phase == Phase.OPERATION
                    && method.is(Opcodes.ACC_STATIC)
                    && method.symbol.descriptor().endsWith("V"))
                || method.isInitializer())
            && isOnlyCalledAtStartUp(method);
    return (fillsAtStartUp && phase != Phase.ALONE) ? Phase.SETTING : phase;
  }

  private boolean isOnlyCalledAtStartUp(ScannedMethod method) {
    return callers.containsKey(method)
        && callersOf(method).stream()
            .allMatch(
                caller ->
                    !caller.name.equals("main")
                        && declaredPhase(caller).compareTo(Phase.SETTING) >= 0);
  }

  /** Returns the phase that a method's own declaration and code suggest. */
  public Phase declaredPhase(ScannedMethod method) {
    return phases.getOrDefault(method, Phase.OPERATION);
  }

  /** Returns what a method is for. Private helpers have the role of their callers. */
  public MethodRole roleOf(ScannedMethod method) {
    return roles.getOrDefault(method, MethodRole.UNKNOWN);
  }

  /** Returns true if a method only stores its arguments or constants. */
  public boolean isPlainSetter(ScannedMethod method) {
    return roleOf(method).purpose() == Purpose.SETTER;
  }

  /** Returns the methods that call a method, or that make a lambda of it. */
  public Set<ScannedMethod> callersOf(ScannedMethod method) {
    return callers.getOrDefault(method, Set.of());
  }

  /** Returns true if the scanned code calls a method, and only under a lock. */
  public boolean isLockedByCallers(ScannedMethod method) {
    return isAlwaysCalled(
        method, (caller, step) -> caller.is(Opcodes.ACC_SYNCHRONIZED) || !step.locks().isEmpty());
  }

  /** Returns true if the scanned code calls a method, and only before a start or after a join. */
  public boolean isOrderedByCallers(ScannedMethod method) {
    return isAlwaysCalled(
        method,
        (caller, step) -> {
          TaskStarts.Position at = tasks.positionOf(caller, caller.indexOf(step));
          return step.kind() == CodeStep.Kind.CALL
              && at.beside().isEmpty()
              && (at.joins() > 0 || !at.before().isEmpty());
        });
  }

  private boolean isAlwaysCalled(ScannedMethod method, BiPredicate<ScannedMethod, CodeStep> test) {
    return callers.containsKey(method)
        && callersOf(method).stream()
            .allMatch(
                caller ->
                    caller.steps.stream()
                        .filter(
                            step ->
                                step.symbol().name().equals(method.name)
                                    && step.symbol()
                                        .descriptor()
                                        .equals(method.symbol.descriptor()))
                        .allMatch(step -> test.test(caller, step)));
  }

  /** {@link MethodPurposes} keeps all code that it reads, so each package gets its own. */
  private void decidePhases(List<ScannedClass> types) {
    MethodPurposes purposes = new MethodPurposes(code, shared.design.facts);
    for (ScannedClass type : types) {
      for (ScannedMethod method : type.methods.values()) {
        if (!method.steps.isEmpty()
            && !method.isInitializer()
            && (!method.is(Opcodes.ACC_PRIVATE) || !method.annotations.isEmpty())) {
          MethodRole role = purposes.of(type.name, method.name, method.symbol.descriptor());
          if (role.purpose() != Purpose.OPERATION
              || role.guard() != Guard.NONE
              || !role.facts().isEmpty()) {
            roles.put(method, role);
          }
        }
        phases.put(method, decide(method));
      }
    }
  }

  private Phase decide(ScannedMethod method) {
    if (method.steps.isEmpty() || RoleFact.CALLED_ALONE.lists(method.name)) {
      return Phase.ALONE;
    } else if ((!method.is(Opcodes.ACC_STATIC) && userInterface.contains(method.owner))
        || RoleFact.EVENT_THREAD_TYPE.lists(method.symbol.descriptor().replace("(L", ""))) {
      return Phase.TASK;
    } else if (method.isInitializer()) {
      Sign sign = shared.signOf(method.owner);
      return (sign == Sign.BEAN || sign == Sign.STATIC) ? Phase.ALONE : Phase.OPERATION;
    }
    return switch (roleOf(method).purpose()) {
      case OPERATION -> isNamedLikeSetting(method) ? Phase.REGISTRATION : Phase.OPERATION;
      case MAYBE_START_UP, MAYBE_LIFECYCLE -> Phase.REGISTRATION;
      case SERIAL -> Phase.TASK;
      case SETTER -> Phase.SETTING;
      case LIFECYCLE -> method.annotations.contains("PostConstruct") ? Phase.ALONE : Phase.SETTING;
    };
  }

  /** No test shows how a method is used here, so more names lower its rank than for twins. */
  private boolean isNamedLikeSetting(ScannedMethod method) {
    return method.symbol.descriptor().endsWith("V")
        && !roleOf(method).isCalledByContainer()
        && (method.is(Opcodes.ACC_STATIC)
            ? (RoleFact.SWITCHING.listsVerbOf(method.name)
                || RoleFact.LISTING.listsVerbOf(method.name))
            : (method.arity == 2
                && shared.signOf(method.owner) != Sign.DECLARED
                && RoleFact.SETTING.listsVerbOf(method.name)));
  }
}
