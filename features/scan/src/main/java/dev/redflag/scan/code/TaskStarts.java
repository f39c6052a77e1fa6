package dev.redflag.scan.code;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.scan.code.TaskCalls.Start;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Finds the steps that start and join tasks, the classes that are tasks, and their owners. */
public final class TaskStarts {
  /** A start or a join is seen through this many calls. */
  private static final int MAX_DEPTH = 2;

  private static final List<CodeSymbol> BODIES =
      List.of(new CodeSymbol("", "run", "()V"), new CodeSymbol("", "call", "()Ljava/lang/Object;"));

  /**
   * Where a step lies among the starts and joins of its method. A task is identified by the method
   * that directly starts it.
   *
   * @param before the tasks that later steps start
   * @param beside the tasks that earlier steps have started, and not joined
   * @param joins the number of earlier joins
   * @param nextJoin the first later step that joins
   */
  public record Position(
      Set<ScannedMethod> before,
      Set<ScannedMethod> beside,
      int joins,
      @Nullable CodeStep nextJoin) {
    public static final Position NONE = new Position(Set.of(), Set.of(), 0, null);
  }

  private final ScannedCode code;
  private final FieldContents contents;
  private final TaskCalls calls;
  private final IdentityHashMap<CodeStep, Start> starts = new IdentityHashMap<>();
  private final Set<ScannedClass> taskClasses = new LinkedHashSet<>();
  private final Set<ScannedMethod> starters = new HashSet<>();
  private final Set<ScannedMethod> indirectStarters = new HashSet<>();
  private final Set<ScannedClass> withThreads = new HashSet<>();
  private final Set<String> owners = new HashSet<>();

  /** For each method that starts or joins, the position of each step and then of its end. */
  private Map<ScannedMethod, Position[]> positions = Map.of();

  /** The names of the methods with positions, which save most lookups. */
  private final Set<String> names = new HashSet<>();

  /** Reads all calls. */
  public TaskStarts(ScannedCode code, FieldContents contents) {
    this.code = code;
    this.contents = contents;
    calls = new TaskCalls(code);
    List<ScannedMethod> methods =
        code.classes().stream().flatMap(type -> type.methods.values().stream()).toList();
    Set<String> started = new HashSet<>();
    methods.forEach(method -> findStarts(method, started));
    findIndirectStarters(methods);
    for (int depth = 0; depth <= MAX_DEPTH; depth++) {
      positions.keySet().forEach(method -> names.add(method.name));
      Map<ScannedMethod, Position[]> deeper = new HashMap<>();
      for (ScannedMethod method : methods) {
        if (positions.containsKey(method) || mayStartOrJoin(method, depth == 0)) {
          deeper.put(method, locate(method));
        }
      }
      deeper.values().removeIf(all -> !startsOrJoins(all[all.length - 1]));
      positions = deeper;
    }
    code.classes().stream().filter(type -> runsAsTask(type, started)).forEach(taskClasses::add);
    methods.stream().filter(this::handsOutItself).forEach(method -> addOwner(method.owner));
    taskClasses.forEach(this::addOwner);
  }

  private void findStarts(ScannedMethod method, Set<String> started) {
    for (CodeStep step : method.steps) {
      Start start = calls.startAt(method, step);
      if (start != null) {
        starts.put(step, start);
        starters.add(method);
        if (start == Start.THREAD || start == Start.POOL || start == Start.PERIODIC) {
          withThreads.add(method.owner);
        }
        step.operands().forEach(operand -> started.addAll(classesOf(method, operand)));
      }
    }
  }

  private void findIndirectStarters(List<ScannedMethod> methods) {
    Set<CodeSymbol> entrances = new HashSet<>();
    for (ScannedMethod starter : starters) {
      entrances.add(starter.symbol);
      if (starter.owner.isAnonymous) { // Its creator calls its constructor.
        starter.owner.methods.values().forEach(method -> entrances.add(method.symbol));
      }
    }
    methods.stream()
        .filter(method -> method.steps.stream().anyMatch(step -> entrances.contains(step.symbol())))
        .forEach(indirectStarters::add);
  }

  private boolean mayStartOrJoin(ScannedMethod method, boolean isDirect) {
    for (CodeStep step : method.steps) {
      if (step.kind() == CodeStep.Kind.CALL
          && (isDirect
              ? (starts.containsKey(step) || calls.joins(step))
              : startsOrJoins(endOfCallee(step)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean startsOrJoins(Position end) {
    return end.joins > 0 || !end.beside.isEmpty();
  }

  private Position[] locate(ScannedMethod method) {
    int count = method.steps.size();
    Position[] all = new Position[count + 1];
    Set<ScannedMethod> beside = Set.of();
    int joins = 0;
    for (int i = 0; i <= count; i++) {
      all[i] = new Position(Set.of(), beside, joins, null);
      if (i < count && joins(method, method.steps.get(i))) {
        beside = Set.of();
        joins++;
      } else if (i < count) {
        beside = union(beside, startersAt(method, method.steps.get(i)));
      }
    }
    Set<ScannedMethod> before = Set.of();
    CodeStep nextJoin = null;
    for (int i = count - 1; i >= 0; i--) {
      all[i] = new Position(before, all[i].beside, all[i].joins, nextJoin);
      before = union(before, startersAt(method, method.steps.get(i)));
      nextJoin = all[i + 1].joins > all[i].joins ? method.steps.get(i) : nextJoin;
    }
    return all;
  }

  private static Set<ScannedMethod> union(Set<ScannedMethod> one, Set<ScannedMethod> other) {
    if (one.containsAll(other)) {
      return one;
    }
    Set<ScannedMethod> both = new HashSet<>(one);
    both.addAll(other);
    return Set.copyOf(both);
  }

  private Set<ScannedMethod> startersAt(ScannedMethod method, CodeStep step) {
    Start start = starts.get(step);
    if (start == null) {
      return endOfCallee(step).beside;
    }
    boolean onlyCreates = step.symbol().name().matches("<init>|newThread|unstarted");
    return (onlyCreates || start == Start.PARALLEL) ? Set.of() : Set.of(method);
  }

  private boolean joins(ScannedMethod method, CodeStep step) {
    Position end = endOfCallee(step);
    return calls.joins(step)
        || (end.joins > 0
            && end.beside.isEmpty()
            && (step.symbol().owner().startsWith(method.owner.nest)
                || step.symbol().name().matches("(join|await|wait).*")));
  }

  private Position endOfCallee(CodeStep step) {
    List<ScannedMethod> targets =
        (step.kind() == CodeStep.Kind.CALL && names.contains(step.symbol().name()))
            ? code.targets(step.symbol())
            : List.of();
    return targets.size() == 1
        ? positionOf(targets.get(0), targets.get(0).steps.size())
        : Position.NONE;
  }

  /** A loop on a flag shows a task although its user starts it. */
  private boolean runsAsTask(ScannedClass type, Set<String> started) {
    ScannedMethod body = type.isAnonymous ? null : bodyOf(type.name);
    return body != null
        && (code.externalBase(type.name).matches("java/lang/Thread|java/util/TimerTask")
            || code.ancestors(type.name).stream()
                .anyMatch(above -> started.contains(above.name) && !above.is(Opcodes.ACC_INTERFACE))
            || (code.inherits(type, "java/lang/Runnable"::equals)
                && body.steps.stream().anyMatch(step -> pollsFlag(step, type))));
  }

  private static boolean pollsFlag(CodeStep step, ScannedClass type) {
    return step.isInLoop()
        && step.isTested()
        && step.symbol().descriptor().endsWith("Z")
        && step.symbol().owner().equals(type.name);
  }

  /** Returns true if an instance method may give its object to a task. */
  private boolean handsOutItself(ScannedMethod method) {
    if (method.is(Opcodes.ACC_STATIC)) {
      return false;
    }
    for (CodeStep step : method.steps) {
      if (step.kind() == CodeStep.Kind.CALL
          && (starts.containsKey(step)
              || (step.symbol().name().equals("<init>")
                  && isTaskClass(code.find(step.symbol().owner())))
              || (passesClosure(method, step) && mayRunTasks(step)))) {
        return true;
      }
    }
    return false;
  }

  private boolean passesClosure(ScannedMethod method, CodeStep call) {
    for (int i = call.isInstanceCall() ? 1 : 0; i < call.operands().size(); i++) {
      for (int id : call.operands().get(i).ids()) {
        CodeStep made = id < 0 ? call : method.steps.get(id);
        if (made.kind() == CodeStep.Kind.LAMBDA
            || (made.opcode() == Opcodes.NEW
                && made.symbol().owner().startsWith(method.owner.name + "$"))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean mayRunTasks(CodeStep call) {
    return code.targets(call.symbol()).stream()
        .anyMatch(target -> runsThreads(target.owner) || startsTasks(target));
  }

  private void addOwner(ScannedClass type) {
    if (owners.add(type.name)) {
      for (ScannedField field : type.fields.values()) {
        ScannedClass outer = code.find(field.symbol.valueClass());
        if (outer != null && field.name.startsWith("this$")) {
          addOwner(outer);
        }
      }
    }
  }

  /** Returns the classes that a value may have, as far as its method and its field show them. */
  public List<String> classesOf(ScannedMethod method, Sources value) {
    List<String> classes = new ArrayList<>();
    if (value.ids().contains(Sources.parameter(0)) && !method.is(Opcodes.ACC_STATIC)) {
      classes.add(method.owner.name);
    }
    for (CodeStep made : method.producers(value)) {
      ScannedField field = made.kind() == CodeStep.Kind.READ ? code.field(made.symbol()) : null;
      classes.add(
          made.opcode() == Opcodes.NEW ? made.symbol().owner() : made.symbol().valueClass());
      if (field != null) {
        classes.addAll(contents.of(field, false).classes());
      }
    }
    return classes;
  }

  /** Returns how a step starts a task, or null if it does not. */
  public @Nullable Start startAt(CodeStep step) {
    return starts.get(step);
  }

  /** Returns true if a method starts a task itself, in a method that it calls, or in a closure. */
  public boolean startsTasks(ScannedMethod method) {
    return starters.contains(method) || indirectStarters.contains(method);
  }

  /** Returns true if a class is a task, or starts a thread or submits to one. */
  public boolean runsThreads(ScannedClass type) {
    return withThreads.contains(type) || taskClasses.contains(type);
  }

  /** Returns the position of a method's step. */
  public Position positionOf(ScannedMethod method, int index) {
    Position[] all = positions.get(method);
    return all == null ? Position.NONE : all[index];
  }

  /** Returns the method that runs if an instance of a class is started. */
  public @Nullable ScannedMethod bodyOf(String type) {
    ScannedMethod run = code.method(type, BODIES.get(0));
    return run == null ? code.method(type, BODIES.get(1)) : run;
  }

  /** Returns the named classes whose instances run as tasks. */
  public Set<ScannedClass> taskClasses() {
    return taskClasses;
  }

  public boolean isTaskClass(@Nullable ScannedClass type) {
    return taskClasses.contains(type);
  }

  /** Returns true if a class is a task, or if its instances give themselves to tasks. */
  public boolean hasTasks(ScannedClass type) {
    return code.ancestors(type.name).stream().anyMatch(above -> owners.contains(above.name));
  }
}
