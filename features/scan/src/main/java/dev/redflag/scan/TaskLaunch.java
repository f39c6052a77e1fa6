package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.Referent.Closure;
import dev.redflag.scan.Referent.Untracked;
import dev.redflag.scan.Task.Trait;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.TaskCalls.Start;
import dev.redflag.scan.code.TaskStarts.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Walks the tasks that one step starts. */
record TaskLaunch(WalkPoint at, Start start, List<Referent> arguments) {
  /** A loop or a join around a start is seen through this many helpers. */
  private static final int MAX_FRAMES = 4;

  void run() {
    CodeStep step = at.trace().step();
    boolean isThread = step.symbol().name().equals("start");
    for (int i = (step.isInstanceCall() && !isThread) ? 1 : 0; i < arguments.size(); i++) {
      if (arguments.get(i) instanceof Closure closure) {
        run(closure);
      } else if (start == Start.THREAD || start == Start.POOL || start == Start.PERIODIC) {
        runStored(arguments.get(i), step.operands().get(i));
      }
    }
  }

  void run(Closure closure) {
    CodeStep creation = closure.creation();
    ScannedClass own =
        creation.kind() == CodeStep.Kind.LAMBDA
            ? null
            : at.walk().code.find(creation.symbol().owner());
    ScannedMethod body = own == null ? null : at.walk().tasks.bodyOf(own.name);
    CallDispatch inside = enter(body == null ? creation.symbol() : body, own);
    if (body == null) {
      inside.run(closure, List.of());
    } else {
      inside.runBody(body, closure);
    }
  }

  /** The task is the starter's own object, or comes from a field. */
  private void runStored(Referent value, Sources sources) {
    CodeWalk walk = at.walk();
    ScannedMethod method = at.trace().method();
    List<String> classes =
        (value instanceof ObjectPath path && path.isRoot())
            ? List.of(path.rootClass.name)
            : walk.tasks.classesOf(method, sources);
    for (String name : classes) {
      ScannedClass type = walk.code.find(name);
      ScannedMethod body = walk.tasks.bodyOf(name);
      if (type != null && body != null) {
        enter(body, type).runBody(body, walk.instanceOf(type));
      }
    }
    method.producers(sources).stream().flatMap(this::lambdasIn).forEach(this::run);
  }

  /**
   * Returns the lambdas that the starter's class stores in a field, and that capture its object.
   */
  private Stream<Closure> lambdasIn(CodeStep read) {
    ScannedClass owner = at.trace().method().owner;
    List<Closure> found = new ArrayList<>();
    for (ScannedMethod method : owner.methods.values()) {
      for (CodeStep write :
          read.kind() == CodeStep.Kind.READ ? method.steps : List.<CodeStep>of()) {
        if (write.kind() == CodeStep.Kind.WRITE && write.symbol().equals(read.symbol())) {
          for (CodeStep made : method.producers(write.stored())) {
            List<Referent> captured =
                new ArrayList<>(Collections.nCopies(made.operands().size(), Untracked.UNKNOWN));
            if (!captured.isEmpty()
                && made.symbol().owner().equals(owner.name)
                && made.opcode() != Opcodes.INVOKESTATIC) {
              captured.set(0, at.walk().instanceOf(owner));
            }
            if (made.kind() == CodeStep.Kind.LAMBDA) {
              found.add(new Closure(made, captured));
            }
          }
        }
      }
    }
    return found.stream();
  }

  private CallDispatch enter(Object body, @Nullable ScannedClass own) {
    CallTrace here = at.trace();
    List<CallTrace> frames =
        here.outwards()
            .limit(MAX_FRAMES)
            .takeWhile(
                frame ->
                    frame.method().owner.nest.equals(here.method().owner.nest)
                        || here.method().is(Opcodes.ACC_STATIC))
            .toList();
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    if (start == Start.PARALLEL || (!startsItself() && repeatsBeforeJoin(frames))) {
      traits.add(Trait.MULTIPLE);
    }
    if (start == Start.PARALLEL || frames.stream().anyMatch(this::waitsLater)) {
      traits.add(Trait.JOINED);
    }
    if (own != null && reusesObject()) {
      traits.add(Trait.SAME_OBJECT);
    }
    if (mayBeStartedAgain()) {
      traits.add(Trait.REPEATED);
    }
    boolean followsOthers =
        start == Start.PARALLEL || (start == Start.CALLBACK && here.step().isInstanceCall());
    Task task =
        new Task(
            start,
            here.method(),
            here.method().frame(here.step()),
            here.index(),
            body,
            own,
            singleThread(),
            followsOthers ? -1 - here.index() : positionOf(here).joins(),
            traits);
    at.walk().started.add(body);
    return new CallDispatch(new WalkPoint(at.walk(), here, Guards.NONE, Timing.in(task)));
  }

  /** Returns true unless the task's object is created for this one start. */
  private boolean reusesObject() {
    ScannedMethod method = at.trace().method();
    CodeStep step = at.trace().step();
    int first = step.isInstanceCall() ? 1 : 0;
    if (step.operands().size() <= first || at.timing().task() != null) {
      return false;
    }
    Sources task = step.operands().get(first);
    long starts =
        method.steps.stream()
            .filter(
                other -> at.walk().tasks.startAt(other) != null && other.operands().contains(task))
            .count();
    return (task.ids().equals(List.of(Sources.parameter(0))) && !method.is(Opcodes.ACC_STATIC))
        || method.producers(task).stream()
            .anyMatch(
                made ->
                    made.kind() == CodeStep.Kind.READ
                        || (made.kind() == CodeStep.Kind.NEW
                            && (starts > 1 || (step.isInLoop() && !made.isInLoop()))));
  }

  /** A thread can be started only once. */
  private boolean startsItself() {
    CodeStep step = at.trace().step();
    return step.symbol().name().equals("start")
        && step.operands().get(0).ids().contains(Sources.parameter(0))
        && !at.trace().method().is(Opcodes.ACC_STATIC);
  }

  private Position positionOf(CallTrace frame) {
    return at.walk().tasks.positionOf(frame.method(), frame.index());
  }

  /** A helper that waits for its task runs one at a time, however often it is called. */
  private boolean repeatsBeforeJoin(List<CallTrace> frames) {
    return frames.stream()
        .filter(frame -> repeats(frame) || waitsLater(frame))
        .limit(1)
        .anyMatch(this::repeats);
  }

  /** A loop that joins each task at once runs one after the other. */
  private boolean repeats(CallTrace frame) {
    CodeStep join = positionOf(frame).nextJoin();
    boolean joinsEach =
        join != null
            && frame
                .method()
                .steps
                .subList(frame.index(), frame.method().indexOf(join) + 1)
                .stream()
                .allMatch(step -> step.isInLoop() && !step.symbol().name().equals("hasNext"))
            && !join.operands().isEmpty()
            && frame.method().producers(join.operands().get(0)).stream()
                .noneMatch(
                    made ->
                        made.kind() == CodeStep.Kind.READ_ELEMENT
                            || made.symbol().name().equals("get"));
    return (frame.step().isInLoop() && !joinsEach)
        || frame.step().symbol().name().matches("forEach|map|mapToObj");
  }

  /** A thread usually counts a latch down when it has started, and not when it ends. */
  private boolean waitsLater(CallTrace frame) {
    CodeStep join = positionOf(frame).nextJoin();
    return join != null && (start != Start.THREAD || !join.symbol().name().equals("await"));
  }

  /**
   * Code that keeps its thread or future in a field, or that passes a gate, starts one at a time.
   */
  private boolean mayBeStartedAgain() {
    ScannedMethod method = at.trace().method();
    CodeStep step = at.trace().step();
    Task parent = at.timing().task();
    if (startsItself()
        || start == Start.PERIODIC
        || start == Start.HANDLER
        || at.guards().locks().contains(Guards.Held.UNKNOWN)) {
      return false;
    }
    boolean isCalledAgain =
        parent == null
            ? (at.timing().phase() == Phase.OPERATION && !at.trace().entry().isInitializer())
            : (parent.is(Trait.MULTIPLE) || parent.is(Trait.REPEATED));
    List<Integer> handle =
        start == Start.THREAD ? step.operands().get(0).ids() : List.of(at.trace().index());
    return isCalledAgain
        && !testsStateUnderLock()
        && handle.stream()
            .noneMatch(id -> id >= 0 && method.steps.get(id).kind() == CodeStep.Kind.READ)
        && method.steps.stream()
            .noneMatch(
                write ->
                    write.kind() == CodeStep.Kind.WRITE
                        && (!Collections.disjoint(write.stored().ids(), handle)
                            || (write.symbol().descriptor().equals("Z")
                                && method.initializes(write))));
  }

  private boolean testsStateUnderLock() {
    CallTrace here = at.trace();
    return here.locks()
        && here.method().steps.subList(0, here.index()).stream()
            .anyMatch(
                step ->
                    step.kind() == CodeStep.Kind.READ && (step.isTested() || isEnumConstant(step)));
  }

  private static boolean isEnumConstant(CodeStep read) {
    return read.opcode() == Opcodes.GETSTATIC
        && read.symbol().valueClass().equals(read.symbol().owner());
  }

  /** Returns the field or the step that holds the executor, if that has only one thread. */
  private @Nullable Object singleThread() {
    CodeStep step = at.trace().step();
    ScannedMethod method = at.trace().method();
    if (start == Start.HANDLER) {
      return arguments.isEmpty()
          ? method.owner
          : step.symbol().owner(); // Most sources of events have one thread.
    } else if (start == Start.THREAD || start == Start.PARALLEL) {
      return null;
    }
    Type[] parameters = Type.getArgumentTypes(step.symbol().descriptor());
    int index =
        (parameters.length > 0
                && parameters[parameters.length - 1].getDescriptor().endsWith("/Executor;"))
            ? arguments.size() - 1
            : 0;
    FieldContents contents = at.walk().contents;
    ObjectPath path = Referent.pathOf(arguments.get(index));
    if (RoleFact.SINGLE_THREAD_RUNNER.lists(step.symbol().owner())) {
      return step.symbol().owner();
    } else if (path != null && path.has(FieldContents.Trait.SINGLE_THREAD, contents)) {
      return path.last();
    }
    for (CodeStep made : method.producers(step.operands().get(index))) {
      if (contents.of(method, made).traits().contains(FieldContents.Trait.SINGLE_THREAD)) {
        return made.kind() == CodeStep.Kind.READ ? at.walk().code.field(made.symbol()) : made;
      }
    }
    return null;
  }
}
