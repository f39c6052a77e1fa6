package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.roles.MethodPurposes;
import dev.redflag.scan.code.SharedClasses.Sign;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/** Decides which methods are called from outside the scanned code, and when. */
public final class EntryMethods {

  private static final int MAX_CALLER_DEPTH = 4;
  private static final Pattern CALLED_BY_CONTAINER =
      Pattern.compile(".*(Mapping|Listener)|Scheduled|Async|GET|POST|PUT|DELETE");
  private static final Pattern CONFIGURES =
      Pattern.compile(
          "set[A-Z]\\w*\\(\\[*(\\w|L[^;]+;)\\)V|(init|initiali[sz]e|configure|preDestroy)\\(.*V");
  private static final Pattern CALLER_LOCKS =
      Pattern.compile("(?!is|[gs]etLocked).+(Locked|Unlocked|NoLock|Unsafe|Unsynchronized)");

  /** One event thread runs the components, models and listeners of a user interface. */
  private static final Pattern USER_INTERFACE =
      Pattern.compile("(javax/swing|java/awt/event|javafx/scene)/.*");

  private static final Pattern INTERNAL = Pattern.compile("/internals?/");
  private static final Pattern STARTS =
      Pattern.compile("start|init|initiali[sz]e|afterPropertiesSet");
  private static final Pattern REGISTERS = Pattern.compile("(add|remove|reset|clear)[A-Z].*V");
  private static final Set<String> CALLED_ALONE =
      Set.of(
          "<clinit>",
          "main",
          "premain",
          "finalize",
          "clone",
          "readExternal",
          "readResolve",
          "writeReplace",
          "preRegister");

  /** When code runs. A method passes its phase on to those that it calls. */
  public enum Phase {
    /** In any number of threads at once. */
    OPERATION,
    /** Like an operation, but its name suggests that it is meant for start-up. */
    REGISTRATION,
    /** In a background task, which overlaps operations but not itself. */
    TASK,
    /** In a setter or lifecycle method. It overlaps operations only if it takes a lock. */
    SETTING,
    /** Before or after all other use. */
    ALONE
  }

  private final ScannedCode code;
  private final SharedClasses shared;

  private final Map<ScannedMethod, Set<ScannedMethod>> callers = new HashMap<>();
  private final Map<ScannedMethod, Phase> phases = new ConcurrentHashMap<>();

  private final Set<ScannedClass> userInterface = new HashSet<>();

  /** The top-level classes that contain a call of each symbol. */
  private final Map<CodeSymbol, Set<String>> calledIn = new HashMap<>();

  /** The methods whose receiver a caller in another class locks for the call. */
  private final Set<ScannedMethod> lockedByClients = new HashSet<>();

  /** Reads all calls. */
  public EntryMethods(ScannedCode code, SharedClasses shared) {
    this.code = code;
    this.shared = shared;

    for (ScannedClass type : code.classes()) {
      if (code.inherits(type, USER_INTERFACE)) {
        userInterface.add(type);
      }
      for (ScannedMethod method : type.methods.values()) {
        for (CodeStep step : method.steps) {
          if ((step.kind() == CodeStep.Kind.CALL || step.kind() == CodeStep.Kind.LAMBDA)
              && !step.symbol().equals(method.symbol)) {
            calledIn.computeIfAbsent(step.symbol(), key -> new HashSet<>(2)).add(type.nest);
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
  }

  /** Returns the entries of a class. Those of a shared class include the inherited ones. */
  public List<ScannedMethod> of(ScannedClass type) {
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
        || method.annotations.contains("VisibleForTesting")) {
      return false;
    } else if (method.annotations.stream().anyMatch(CALLED_BY_CONTAINER.asMatchPredicate())) {
      return true;
    } else if (method.is(Opcodes.ACC_PRIVATE)
        || (shared.signOf(type) == Sign.LOCKS && expectsLock(method))) {
      return false;
    } else if (shared.signOf(type) == Sign.BEAN
        && (hasOutsideCaller(method) || isOnlyCalledAtStartUp(method, 0))) {
      return false;
    } else if (shared.signOf(type) == Sign.LOCKS
        && INTERNAL.matcher(type.name).find()
        && !method.is(Opcodes.ACC_STATIC)
        && !method.isInitializer()) {
      return isPublic(method) && implementsApi(type, method);
    } else if (isPublic(method)) {
      return (type.is(Opcodes.ACC_PUBLIC) && !type.fields.containsKey("this$0"))
          || !isCalledInternally(type, method);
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
    return mayBeUsed && !callers.containsKey(method) && !isCalledInternally(type, method);
  }

  private boolean expectsLock(ScannedMethod method) {
    return lockedByClients.contains(method) || CALLER_LOCKS.matcher(method.name).matches();
  }

  /** Nested classes are inside. One of them resumes each of Kotlin's suspending functions. */
  private boolean hasOutsideCaller(ScannedMethod method) {
    return callers.getOrDefault(method, Set.of()).stream()
        .anyMatch(
            caller ->
                !caller.owner.equals(method.owner)
                    && !caller.owner.name.startsWith(method.owner.name + "$"));
  }

  private boolean implementsApi(ScannedClass type, ScannedMethod method) {
    return method.name.equals("run")
        || code.ancestors(type.name).stream()
            .anyMatch(
                above ->
                    !INTERNAL.matcher(above.name).find()
                        && above.methods.containsKey(method.symbol.signature()));
  }

  /** Kotlin's internal methods, and the overrides of protected ones, are public only in form. */
  private boolean isPublic(ScannedMethod method) {
    String signature = method.symbol.signature();
    return method.is(Opcodes.ACC_PUBLIC)
        && !method.name.contains("$")
        && (method.isInitializer()
            || code.ancestors(method.owner.name).stream()
                .map(above -> above.methods.get(signature))
                .noneMatch(declared -> declared != null && declared.is(Opcodes.ACC_PROTECTED)));
  }

  /** Returns true if the scanned code calls a method other than through a public interface. */
  private boolean isCalledInternally(ScannedClass type, ScannedMethod method) {
    if (method.isInitializer()) {
      return callers.containsKey(method);
    }
    return code.ancestors(type.name).stream()
        .flatMap(above -> Stream.concat(Stream.of(above.name), above.supertypes.stream()))
        .anyMatch(
            owner -> {
              Set<String> nests =
                  calledIn.get(new CodeSymbol(owner, method.name, method.symbol.descriptor()));
              ScannedClass named = code.find(owner);
              return nests != null
                  && (!isPublic(method)
                      || (named != null && !named.is(Opcodes.ACC_PUBLIC))
                      || (nests.contains(type.nest) && !type.nest.equals(type.name)));
            });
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
            && isOnlyCalledAtStartUp(method, 0);
    return (fillsAtStartUp && phase != Phase.ALONE) ? Phase.SETTING : phase;
  }

  private boolean isOnlyCalledAtStartUp(ScannedMethod method, int depth) {
    Set<ScannedMethod> all = callers.get(method);
    return all != null
        && depth < MAX_CALLER_DEPTH
        && all.stream()
            .allMatch(
                caller ->
                    !caller.name.equals("main")
                        && (declaredPhase(caller).compareTo(Phase.SETTING) >= 0
                            || isOnlyCalledAtStartUp(caller, depth + 1)));
  }

  /** Returns the phase that a method's own declaration and code suggest. */
  public Phase declaredPhase(ScannedMethod method) {
    return phases.getOrDefault(method, Phase.OPERATION);
  }

  /** {@link MethodPurposes} keeps all code that it reads, so each package gets its own. */
  private void decidePhases(List<ScannedClass> types) {
    MethodPurposes purposes = new MethodPurposes(code);
    for (ScannedClass type : types) {
      type.methods.values().forEach(method -> phases.put(method, decide(method, purposes)));
    }
  }

  private Phase decide(ScannedMethod method, MethodPurposes purposes) {
    if (method.steps.isEmpty()
        || CALLED_ALONE.contains(method.name)
        || method.annotations.contains("PostConstruct")) {
      return Phase.ALONE;
    } else if (!method.is(Opcodes.ACC_STATIC) && userInterface.contains(method.owner)) {
      return Phase.TASK;
    } else if (method.isInitializer()) {
      return shared.signOf(method.owner) == Sign.BEAN ? Phase.ALONE : Phase.OPERATION;
    } else if (method.is(Opcodes.ACC_PRIVATE) && method.annotations.isEmpty()) {
      return refine(method, Phase.OPERATION); // A helper has the phase of its callers.
    }
    return switch (purposes
        .of(method.owner.name, method.name, method.symbol.descriptor())
        .purpose()) {
      case OPERATION -> refine(method, Phase.OPERATION);
      case MAYBE_START_UP -> refine(method, Phase.REGISTRATION);
      case SERIAL -> Phase.TASK;
      case SETTER, LIFECYCLE, MAYBE_LIFECYCLE ->
          STARTS.matcher(method.name).matches() ? Phase.ALONE : Phase.SETTING;
    };
  }

  /**
   * No test shows how a method is used here, so its name counts for more than it does for twins.
   */
  private Phase refine(ScannedMethod method, Phase phase) {
    String signature = method.symbol.signature();
    if (method.annotations.stream().anyMatch(CALLED_BY_CONTAINER.asMatchPredicate())) {
      return phase;
    } else if (method.is(Opcodes.ACC_STATIC)) {
      return CONFIGURES.matcher(signature).matches()
          ? Phase.SETTING
          : REGISTERS.matcher(signature).matches() ? Phase.REGISTRATION : phase;
    } else if (shared.signOf(method.owner) == Sign.DECLARED) {
      return phase;
    } else if (shared.signOf(method.owner) == Sign.BEAN
        && phase == Phase.OPERATION
        && CONFIGURES.matcher(signature).matches()) {
      return Phase.REGISTRATION;
    }
    boolean isTask =
        signature.equals("run()V")
            && (shared.signOf(method.owner) != Sign.NONE
                || method.owner.fields.containsKey("this$0"));
    return isTask ? Phase.TASK : CONFIGURES.matcher(signature).matches() ? Phase.SETTING : phase;
  }
}
