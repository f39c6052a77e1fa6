package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeStep.Kind;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.scan.CodeWalk.Context;
import dev.redflag.scan.CodeWalk.Exit;
import dev.redflag.scan.Guards.Held;
import dev.redflag.scan.Referent.Closure;
import dev.redflag.scan.Referent.Untracked;
import dev.redflag.scan.code.FieldContents;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedField;
import dev.redflag.scan.code.ScannedMethod;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Evaluates the steps of one method in one context, once each and in the order of the code. */
final class MethodWalk {
  private static final Set<String> SIGNALS = Set.of("countDown", "notifyAll", "signalAll");

  private final CodeWalk walk;
  private final Context context;
  private final ScannedMethod method;
  private final @Nullable CallTrace caller;
  private final Referent[] values;

  /** The guards of all later steps, apart from the locks that the steps list themselves. */
  private Guards guards;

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
    if (guards.locks().isEmpty()
        && (method.annotations.contains("GuardedBy") || method.annotations.contains("Lock"))) {
      guards = guards.with(Held.UNKNOWN);
    }
    for (CodeStep step : method.steps) {
      if (!guards.publishes()
          && (!guards.locks().isEmpty() || !step.locks().isEmpty())
          && publishes(step)) {
        guards = guards.publishing();
      }
    }
    for (int i = 0; i < values.length; i++) {
      values[i] = evaluate(method.steps.get(i), i);
    }
    return new Exit(returned == Untracked.NULL ? Untracked.UNKNOWN : returned, atExit);
  }

  private boolean publishes(CodeStep step) {
    ScannedField field = step.kind() == Kind.WRITE ? walk.code.field(step.symbol()) : null;
    return field == null
        ? SIGNALS.contains(step.symbol().name())
        : ((field.is(Opcodes.ACC_VOLATILE) && !method.updates(step)) || method.initializes(step));
  }

  private void noteAcquire() {
    guards = guards.acquired();
    atExit = atExit.acquired();
  }

  private Referent evaluate(CodeStep step, int index) {
    switch (step.kind()) {
      case READ, WRITE -> {
        return accessField(step, index);
      }
      case CALL -> {
        return call(step);
      }
      case NEW -> {
        return Untracked.FRESH;
      }
      case LAMBDA -> {
        return closure(step, operands(step));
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

  /** Closures do not nest, so that recursion cannot build ever larger ones. */
  private static Closure closure(CodeStep creation, List<Referent> captured) {
    return new Closure(
        creation,
        captured.stream()
            .map(value -> value instanceof Closure ? Untracked.UNKNOWN : value)
            .toList());
  }

  private Referent accessField(CodeStep step, int index) {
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
      return Untracked.UNKNOWN;
    }
    Referent base = field.is(Opcodes.ACC_STATIC) ? walk.classObject(field.owner) : first(step);
    if (field.name.startsWith("this$")) {
      return base instanceof Closure inner
          ? inner.captured().stream().findFirst().orElse(Untracked.UNKNOWN)
          : (base instanceof ObjectPath path
                  && !path.isStatic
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
    return field.symbol.descriptor().length() == 1
        ? Untracked.UNKNOWN
        : (path.isReplaceable() && isTakenOut(step, index)) ? Untracked.FRESH : path;
  }

  /** Testing and setting a flag in a locked block lets one thread go on, like a compare-and-set. */
  private boolean claimsFlag(CodeStep write) {
    return write.kind() == Kind.WRITE
        && !write.locks().isEmpty()
        && write.symbol().descriptor().equals("Z")
        && method.initializes(write)
        && method.steps.stream()
            .noneMatch(step -> step.locks().isEmpty() && step.symbol().equals(write.symbol()));
  }

  /** An object belongs to the thread that replaces it in its field under a lock. */
  private boolean isTakenOut(CodeStep read, int index) {
    return (!guards.locks().isEmpty() || !read.locks().isEmpty())
        && method.steps.subList(index, values.length).stream()
            .anyMatch(
                step ->
                    step.kind() == Kind.WRITE
                        && step.symbol().equals(read.symbol())
                        && !(read.isTested() && method.initializes(step)));
  }

  private Referent call(CodeStep step) {
    List<Referent> arguments = operands(step);
    ScannedClass created =
        (step.opcode() == Opcodes.INVOKESPECIAL && step.symbol().name().equals("<init>"))
            ? walk.code.find(step.symbol().owner())
            : null;
    if (created != null && created.isAnonymous) {
      step.operands().get(0).ids().stream()
          .filter(id -> id >= 0)
          .forEach(id -> values[id] = closure(step, arguments.stream().skip(1).limit(1).toList()));
      return Untracked.UNKNOWN;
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
    boolean isEmptyDefault =
        step.opcode() == Opcodes.ARETURN
            && value == Untracked.UNKNOWN
            && method.producers(step.stored()).stream()
                .anyMatch(made -> made.symbol().owner().equals("java/util/Collections"));
    returned = isEmptyDefault ? returned : Referent.either(returned, value);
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
    return new WalkPoint(walk, new CallTrace(method, step, caller), here, context.phase());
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
      operands.add(valueOf(step.operands().get(i)));
    }
    return operands;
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
    return value;
  }
}
