package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeStep.Kind;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.roles.MethodRole.Guard;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.CodeWalk.Context;
import dev.redflag.scan.CodeWalk.Exit;
import dev.redflag.scan.Guards.Held;
import dev.redflag.scan.Referent.Closure;
import dev.redflag.scan.Referent.Constant;
import dev.redflag.scan.Referent.Untracked;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedField;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.SharedClasses.Sign;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Evaluates the steps of one method in one context, once each and in the order of the code. */
final class MethodWalk {
  private static final Set<String> SIGNALS = Set.of("countDown", "notifyAll", "signalAll");

  private static final Set<String> HAND_OVERS =
      Set.of("put", "offer", "release", "complete", "set");

  private final CodeWalk walk;
  private final Context context;
  private final ScannedMethod method;
  private final @Nullable CallTrace caller;
  private final Referent[] values;

  /** The guards of all later steps, apart from the locks that the steps list themselves. */
  private Guards guards;

  private int index;
  private Referent returned = Untracked.NULL;
  private Guards atExit = Guards.NONE;

  MethodWalk(CodeWalk walk, Context context, @Nullable CallTrace caller) {
    this.walk = walk;
    this.context = context;
    this.caller = caller;
    method = context.method();
    guards = context.guards();
    values = new Referent[method.steps.size()];
    Arrays.fill(values, Untracked.NULL);
  }

  Exit run() {
    if (method.is(Opcodes.ACC_SYNCHRONIZED)) {
      Referent monitor =
          method.is(Opcodes.ACC_STATIC)
              ? walk.classObject(method.owner)
              : context.arguments().get(0);
      guards = guards.with(new Held(Referent.pathOf(monitor), false));
      noteAcquire();
    }
    Guard guard = walk.entries.roleOf(method).guard();
    if (guard != Guard.NONE && (guard != Guard.CALLER || guards.locks().isEmpty())) {
      ObjectPath bean = guard == Guard.CALLER ? null : Referent.pathOf(context.arguments().get(0));
      guards = guards.with(new Held(bean, guard == Guard.READ && bean != null));
    }
    boolean hasTasks = context.timing().task() != null || walk.tasks.runsThreads(method.owner);
    for (CodeStep step : method.steps) {
      boolean isLocked = !guards.locks().isEmpty() || !step.locks().isEmpty();
      if (!guards.publishes() && (isLocked || hasTasks) && publishes(step, isLocked)) {
        guards = guards.publishing();
      }
    }
    BitSet skipped = new BitSet(0);
    for (int i = 0; i < method.arity; i++) {
      Referent given = method.isSwitch(i) ? context.arguments().get(i) : Untracked.UNKNOWN;
      if (given instanceof Constant constant) {
        skipped.or(method.stepsSkippedIf(i, constant.value(), walk.code));
      } else if (given instanceof ObjectPath path
          && !path.isRoot()
          && path.last().is(Opcodes.ACC_ENUM)) {
        skipped.or(method.stepsSkippedIf(i, path.last().symbol, walk.code));
      }
    }
    for (index = 0; index < values.length; index++) {
      if (!skipped.get(index)) {
        values[index] = evaluate(method.steps.get(index));
      }
    }
    return new Exit(returned == Untracked.NULL ? Untracked.UNKNOWN : returned, atExit);
  }

  private boolean publishes(CodeStep step, boolean isLocked) {
    ScannedField field = step.kind() == Kind.WRITE ? walk.code.field(step.symbol()) : null;
    if (field != null) {
      return (field.is(Opcodes.ACC_VOLATILE) && !method.updates(step))
          || (isLocked && method.initializes(step));
    }
    return SIGNALS.contains(step.symbol().name())
        || (!isLocked
            && HAND_OVERS.contains(step.symbol().name())
            && step.symbol().owner().startsWith("java/util/concurrent/"));
  }

  private void noteAcquire() {
    guards = guards.acquired();
    atExit = atExit.acquired();
  }

  private Referent evaluate(CodeStep step) {
    switch (step.kind()) {
      case READ, WRITE -> {
        return accessField(step);
      }
      case CALL -> {
        return call(step);
      }
      case NEW -> {
        return isSharedLocal(step) ? walk.local(method, step) : Untracked.FRESH;
      }
      case LAMBDA -> {
        return closure(step, 0);
      }
      case CLASS_LITERAL -> {
        return walk.classObject(walk.code.find(step.symbol().owner()));
      }
      case READ_ELEMENT, WRITE_ELEMENT -> {
        if (first(step) instanceof ObjectPath array && array.isOwnArray(walk.contents)) {
          at(step).record(array, AccessLog.ARRAY, step.kind() == Kind.WRITE_ELEMENT);
          return step.opcode() == Opcodes.AALOAD ? array.element() : Untracked.UNKNOWN;
        }
      }
      case LOCK -> noteAcquire();
      case RETURN -> leave(step);
      case UNLOCK, UNREACHABLE -> {}
    }
    return Untracked.UNKNOWN;
  }

  /**
   * Returns true for an object that is created once, and captured, in a method that starts tasks.
   */
  private boolean isSharedLocal(CodeStep creation) {
    if (creation.isInLoop() || !walk.tasks.startsTasks(method)) {
      return false;
    }
    ScannedClass type = walk.code.find(creation.symbol().owner());
    Sign sign = walk.shared.signOf(type);
    return (type == null || (!type.isAnonymous && (sign == Sign.NONE || sign == Sign.LOCKS)))
        && method.steps.stream()
            .filter(step -> step.kind() == Kind.LAMBDA || createsClosure(step))
            .flatMap(step -> step.operands().stream())
            .anyMatch(operand -> operand.ids().contains(index));
  }

  private boolean createsClosure(CodeStep step) {
    ScannedClass created =
        (step.opcode() == Opcodes.INVOKESPECIAL
                && step.kind() == Kind.CALL
                && step.symbol().name().equals("<init>"))
            ? walk.code.find(step.symbol().owner())
            : null;
    return created != null
        && (created.isAnonymous || runsConstructor(created))
        && !isSelf(step.operands().get(0));
  }

  /** Returns true for a named class whose objects are followed like anonymous ones. */
  private boolean runsConstructor(@Nullable ScannedClass type) {
    return walk.tasks.isTaskClass(type) || walk.entries.privateClasses.isCallback(type);
  }

  private boolean isSelf(Sources value) {
    return method.name.equals("<init>") && value.ids().contains(Sources.parameter(0));
  }

  /** Closures do not nest, so that recursion cannot build ever larger ones. */
  private Closure closure(CodeStep creation, int firstOperand) {
    List<Referent> captured = new ArrayList<>();
    for (Sources operand : creation.operands().subList(firstOperand, creation.operands().size())) {
      Referent value = valueOf(operand);
      // A constructor's new object is shared once a task has it.
      boolean escapes =
          isSelf(operand) && value == Untracked.FRESH && walk.tasks.hasTasks(method.owner);
      captured.add(
          escapes
              ? new Referent.Unfinished(walk.instanceOf(method.owner))
              : value instanceof Closure ? Untracked.UNKNOWN : value);
    }
    return new Closure(creation, List.copyOf(captured));
  }

  /** Returns what a closure has captured in a field, if its constructor shows that. */
  private Referent capturedIn(Closure closure, ScannedField field) {
    CodeSymbol creation = closure.creation().symbol();
    ScannedMethod constructor = walk.code.method(creation.owner(), creation);
    int parameter =
        (constructor == null || !constructor.isInitializer()) ? -1 : constructor.parameterIn(field);
    return parameter > 0 ? shared(closure.captured().get(parameter - 1)) : Untracked.UNKNOWN;
  }

  /** Only a task, and the code that runs beside it, share an object that is being constructed. */
  private Referent shared(Referent value) {
    return value instanceof Referent.Unfinished object
        ? (isConcurrent() ? object.instance() : Untracked.FRESH)
        : value;
  }

  private boolean isConcurrent() {
    Timing timing = timing();
    return timing.phase() == Phase.TASK || !timing.beside().isEmpty();
  }

  private Referent accessField(CodeStep step) {
    if (step.symbol().name().startsWith("L$")) {
      // A resumed Kotlin function restores a variable, whose first value is known from the other
      // path.
      return Untracked.NULL;
    }
    if (!step.operands().isEmpty()
        && step.opcode() != Opcodes.PUTSTATIC
        && first(step) == Untracked.UNKNOWN
        && !step.symbol().name().startsWith("this$")) {
      return Untracked.UNKNOWN; // Most accesses end here, without the cost of resolving the field.
    }
    ScannedField field = walk.code.field(step.symbol());
    if (field == null) {
      if (step.symbol().owner().startsWith("kotlin/jvm/internal/Ref$")
          && first(step) instanceof ObjectPath variable
          && variable.isLocal) {
        at(step).record(variable, null, step.kind() == Kind.WRITE); // A captured "var".
      }
      return Untracked.UNKNOWN;
    }
    Referent base = field.is(Opcodes.ACC_STATIC) ? walk.classObject(field.owner) : first(step);
    if (step.kind() == Kind.WRITE
        && valueOf(step.stored()) instanceof Closure callback
        && base != Untracked.FRESH) {
      new LibraryCalls(at(step)).store(callback, false);
    }
    if (base instanceof Closure closure) {
      Referent captured = capturedIn(closure, field);
      if (step.kind() == Kind.READ
          && (captured instanceof ObjectPath
              || (captured == Untracked.FRESH && field.name.startsWith("this$")))) {
        return captured;
      }
      base =
          isConcurrent()
              ? walk.instanceOf(walk.code.find(closure.creation().symbol().owner()))
              : Untracked.UNKNOWN;
    }
    if (field.name.startsWith("this$")) {
      return (base instanceof ObjectPath path
              && !path.isStatic
              && !path.isLocal
              && path.rootClass.name.equals(field.symbol.valueClass()))
          ? path.root
          : walk.instanceOf(walk.code.find(field.symbol.valueClass()));
    }
    if (!(base instanceof ObjectPath owner && owner.field(field) instanceof ObjectPath path)) {
      return base == Untracked.FRESH ? base : Untracked.UNKNOWN;
    }
    if (field.is(Opcodes.ACC_VOLATILE)) {
      noteAcquire();
      walk.effects++; // Whether its value is taken out depends on the locks.
    } else if (!field.is(Opcodes.ACC_FINAL)) {
      at(step).record(path, null, step.kind() == Kind.WRITE);
    }
    if (claimsFlag(step)) {
      guards = guards.with(Held.UNKNOWN);
    }
    ScannedClass held = path.isKnownShared ? null : walk.code.find(field.symbol.valueClass());
    if (held != null
        && !held.isAnonymous
        && !held.is(Opcodes.ACC_INTERFACE)
        && walk.tasks.hasTasks(held)) {
      return walk.instanceOf(held); // Its own tasks know it by this path.
    }
    return field.symbol.descriptor().length() == 1
        ? Untracked.UNKNOWN
        : (path.isReplaceable() && (isTakenOut(step) || isJustReplaced(step)))
            ? Untracked.FRESH
            : path;
  }

  /** Testing and setting a flag in a locked block lets one thread go on, like a compare-and-set. */
  private boolean claimsFlag(CodeStep write) {
    return write.kind() == Kind.WRITE
        && !write.locks().isEmpty()
        && write.symbol().descriptor().equals("Z")
        && method.initializes(write);
  }

  /** An object belongs to the thread that replaces it in its field under a lock. */
  private boolean isTakenOut(CodeStep read) {
    return (!guards.locks().isEmpty() || !read.locks().isEmpty())
        && method.steps.subList(index, values.length).stream()
            .anyMatch(
                step ->
                    step.kind() == Kind.WRITE
                        && step.symbol().equals(read.symbol())
                        && !(read.isTested() && method.initializes(step)));
  }

  /** A copy that has just replaced a field's object under a lock is still the thread's own. */
  private boolean isJustReplaced(CodeStep read) {
    for (int i = index - 1;
        i >= 0
            && read.kind() == Kind.READ
            && (!guards.locks().isEmpty() || !read.locks().isEmpty());
        i--) {
      CodeStep step = method.steps.get(i);
      if (step.kind() == Kind.WRITE && step.symbol().equals(read.symbol())) {
        return step.locks().equals(read.locks())
            && valueOf(step.stored()) == Untracked.FRESH
            && !method.initializes(step);
      }
    }
    return false;
  }

  private Referent call(CodeStep step) {
    List<Referent> arguments = operands(step);
    if (createsClosure(step)) {
      if (runsConstructor(walk.code.find(step.symbol().owner()))) {
        new CallDispatch(at(step)).call(step, arguments);
      }
      Closure closure = closure(step, 1);
      step.operands().get(0).ids().stream()
          .filter(id -> id >= 0)
          .forEach(id -> values[id] = closure);
      return Untracked.UNKNOWN;
    } else if (step.symbol().name().equals("<init>") && arguments.get(0) instanceof ObjectPath) {
      arguments.set(0, Untracked.FRESH); // No task has this local object yet.
    }
    Exit exit = new CallDispatch(at(step)).call(step, arguments);
    for (Held lock : exit.guards().locks()) {
      guards = guards.with(lock);
      if (lock.path() == null && step.symbol().descriptor().endsWith("Z") && !step.isTested()) {
        atExit = atExit.with(lock); // The caller decides what to do if the attempt has failed.
      }
    }
    if (exit.guards().hasAcquired()) {
      noteAcquire();
    }
    return exit.value();
  }

  private void leave(CodeStep step) {
    if (!step.locks().isEmpty()
        && method.steps.stream().noneMatch(other -> other.kind() == Kind.UNLOCK)) {
      step.locks().forEach(lock -> atExit = atExit.with(lockOf(method.steps.get(lock))));
    }
    Referent value = first(step);
    if (value instanceof Closure handler
        && walk.entries.roleOf(method).facts().contains(RoleFact.PRODUCER)) {
      new CallDispatch(
              new WalkPoint(walk, at(step).trace(), Guards.NONE, Timing.of(Phase.OPERATION)))
          .run(handler, List.of());
    }
    returned = Referent.either(returned, value);
    if (caller == null
        && walk.code.find(method.symbol.valueClass()) == null
        && !guards.locks().contains(Held.UNKNOWN)) {
      new LibraryCalls(at(step).under(Guards.NONE.acquired())).handOut(value);
    }
  }

  private WalkPoint at(CodeStep step) {
    Guards here = guards;
    for (int lock : step.locks()) {
      here = here.with(lockOf(method.steps.get(lock)));
    }
    return new WalkPoint(walk, new CallTrace(method, step, caller), here, timing());
  }

  private Timing timing() {
    // Other threads wait for a static initializer.
    return method.name.equals("<clinit>")
        ? context.timing()
        : context.timing().at(walk.tasks.positionOf(method, index));
  }

  private Held lockOf(CodeStep step) {
    Referent lock = first(step);
    boolean isRead =
        (lock instanceof Referent.View view && view.isReadOnly())
            || step.symbol().name().equals("readLock")
            || (lock instanceof ObjectPath path
                && path.has(FieldContents.Trait.READ_LOCK, walk.contents));
    return new Held(Referent.pathOf(lock), isRead && step.opcode() != Opcodes.MONITORENTER);
  }

  private List<Referent> operands(CodeStep step) {
    List<Referent> operands = new ArrayList<>(step.operands().size());
    for (int i = 0; i < step.operands().size(); i++) {
      Sources operand = step.operands().get(i);
      Referent constant = (i == 0 && step.isInstanceCall()) ? null : constantOf(operand);
      operands.add(constant == null ? valueOf(operand) : constant);
    }
    return operands;
  }

  /** Returns a constant that may decide a branch in a callee, or null for any other value. */
  private @Nullable Referent constantOf(Sources value) {
    int number = value.ids().equals(List.of(Sources.NULL)) ? 0 : value.constant();
    if (number >= 0) {
      return new Constant(number);
    }
    int parameter = value.ids().size() == 1 ? Sources.parameter(value.ids().get(0)) : -1;
    Referent given = parameter >= 0 ? context.arguments().get(parameter) : Untracked.UNKNOWN;
    return given instanceof Constant ? given : null;
  }

  private Referent first(CodeStep step) {
    return step.operands().isEmpty() ? Untracked.UNKNOWN : valueOf(step.operands().get(0));
  }

  private Referent valueOf(Sources sources) {
    Referent value = Untracked.NULL;
    for (int i = 0; i < sources.ids().size(); i++) {
      int id = sources.ids().get(i);
      int parameter = Sources.parameter(id);
      if (id != Sources.NULL) {
        value =
            Referent.either(
                value,
                id >= 0
                    ? values[id]
                    : parameter >= 0 ? context.arguments().get(parameter) : Untracked.UNKNOWN);
      }
    }
    if (value instanceof Constant) {
      return Untracked.UNKNOWN;
    }
    return (value == Untracked.FRESH && isSelf(sources) && hasStartedOwnTask())
        ? walk.instanceOf(method.owner)
        : value;
  }

  private boolean hasStartedOwnTask() {
    return walk.tasks.positionOf(method, index).beside().stream()
        .anyMatch(starter -> starter.owner.equals(method.owner));
  }
}
