package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.CodeSymbol;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.CodeWalk.Exit;
import dev.redflag.scan.Referent.Closure;
import dev.redflag.scan.Referent.Untracked;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.ScannedClass;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.SharedClasses.Sign;
import dev.redflag.scan.code.TaskCalls.Start;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Finds the code that a call runs, and the context in which it runs. */
record CallDispatch(WalkPoint at) {
  Exit call(CodeStep step, List<Referent> arguments) {
    Start start = step.kind() == CodeStep.Kind.CALL ? at.walk().tasks.startAt(step) : null;
    if (start != null) {
      new TaskLaunch(at, start, arguments).run();
      return Exit.UNKNOWN;
    }
    Referent receiver =
        (step.opcode() == Opcodes.INVOKESTATIC || arguments.isEmpty())
            ? Untracked.NULL
            : arguments.get(0);
    if (receiver instanceof Closure lambda && lambda.creation().kind() == CodeStep.Kind.LAMBDA) {
      return step.opcode() == Opcodes.INVOKEINTERFACE
          ? run(lambda, arguments.subList(1, arguments.size()))
          : Exit.UNKNOWN;
    }
    List<ScannedMethod> targets = at.walk().code.targets(step.symbol());
    String exact = step.opcode() == Opcodes.INVOKESPECIAL ? null : classOf(receiver);
    if (exact != null && (targets.isEmpty() || !targets.get(0).is(Opcodes.ACC_PRIVATE))) {
      ScannedMethod target = at.walk().code.method(exact, step.symbol());
      targets = target == null ? List.of() : List.of(target);
    }
    if (targets.isEmpty()) {
      return new LibraryCalls(at).call(step, arguments);
    } else if (targets.size() == 1) {
      return enter(targets.get(0), step.symbol(), arguments);
    }
    targets.forEach(target -> enter(target, step.symbol(), List.of(Untracked.UNKNOWN)));
    return Exit.UNKNOWN;
  }

  /** Runs a lambda, or each public method of an anonymous object. */
  Exit run(Closure closure, List<Referent> arguments) {
    CodeSymbol body = closure.creation().symbol();
    if (closure.creation().kind() == CodeStep.Kind.LAMBDA) {
      List<Referent> all =
          new ArrayList<>(
              body.name().equals("<init>") ? List.of(Untracked.FRESH) : closure.captured());
      all.replaceAll(
          value ->
              value instanceof Referent.Unfinished object
                  ? (at.timing().phase() == Phase.TASK ? object.instance() : Untracked.FRESH)
                  : value);
      arguments.forEach(value -> all.add(value instanceof Closure ? Untracked.UNKNOWN : value));
      return call(closure.creation(), all);
    }
    for (ScannedMethod method :
        Objects.requireNonNull(at.walk().code.find(body.owner())).methods.values()) {
      if (method.is(Opcodes.ACC_PUBLIC)
          && !method.is(Opcodes.ACC_STATIC)
          && !method.isInitializer()) {
        enter(method, method.symbol, List.of(closure));
      }
    }
    return Exit.UNKNOWN;
  }

  /** Runs the method of a task's class. */
  void runBody(ScannedMethod body, Referent task) {
    at.walk().visit(at.walk().contextOf(body, List.of(task), Guards.NONE, at.timing()), at.trace());
  }

  private @Nullable String classOf(Referent receiver) {
    if (receiver instanceof ObjectPath path) {
      if (path.isRoot()) {
        return path.isStatic ? "java/lang/Class" : path.rootClass.name;
      }
      Set<String> classes = path.contents(at.walk().contents).classes();
      return (classes.size() == 1 && !classes.contains("java/lang/Object"))
          ? classes.iterator().next()
          : null;
    }
    return receiver instanceof Closure anonymous ? anonymous.creation().symbol().owner() : null;
  }

  private Exit enter(ScannedMethod target, CodeSymbol call, List<Referent> given) {
    CodeWalk walk = at.walk();
    List<Referent> arguments = new ArrayList<>(given);
    boolean crosses = false;
    if (walk.shared.hasScopedProxy(target.owner)
        && !target.owner.equals(at.trace().method().owner)
        && !given.isEmpty()
        && !target.is(Opcodes.ACC_STATIC)) {
      arguments.set(0, Untracked.UNKNOWN); // Each request has its own object behind the proxy.
    } else if (!target.is(Opcodes.ACC_STATIC) && !target.isInitializer() && !given.isEmpty()) {
      ScannedClass type =
          (!call.owner().equals(target.owner.name)
                  && walk.code.ancestors(call.owner()).contains(target.owner))
              ? walk.code.find(call.owner())
              : target.owner;
      crosses = startsNewPath(given.get(0), walk.shared.signOf(type));
      arguments.set(0, crosses ? walk.instanceOf(type) : given.get(0));
    }
    boolean isRelated = !crosses && target.owner.nest.equals(at.trace().method().owner.nest);
    for (int i = crosses ? 1 : 0; i < arguments.size(); i++) {
      isRelated |= isTracked(arguments.get(i));
    }
    Guards guards = isRelated ? at.guards() : at.guards().blurred();
    Timing timing = at.timing().with(phaseIn(target, crosses));
    if (walk.entries.roleOf(target).facts().contains(RoleFact.ASYNCHRONOUS)) {
      guards = Guards.NONE;
    } else if (!isRelated
        && (given.isEmpty() || !isTracked(given.get(0)))
        && target.is(Opcodes.ACC_PUBLIC)
        && target.owner.is(Opcodes.ACC_PUBLIC)) {
      timing = Timing.of(timing.phase()); // Any thread may call this, so all tasks are alike.
    } else if (!target.is(Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) {
      timing = timing.inCallee();
    }
    Exit exit = walk.visit(walk.contextOf(target, arguments, guards, timing), at.trace());
    return isRelated ? exit : new Exit(exit.value(), exit.guards().blurred());
  }

  private static boolean isTracked(Referent value) {
    return !(value instanceof Untracked || value instanceof Referent.Constant);
  }

  /**
   * Code that configures or starts another object has usually just created it, unless it is a bean.
   */
  private Phase phaseIn(ScannedMethod target, boolean crosses) {
    boolean mayConfigure =
        at.trace().method().is(Opcodes.ACC_BRIDGE)
            || (crosses && at.walk().shared.signOf(target.owner) != Sign.BEAN);
    Phase phase = at.timing().phase();
    return (mayConfigure && at.timing().task() == null)
        ? Collections.max(List.of(phase, at.walk().entries.declaredPhase(target)))
        : phase;
  }

  /** A path ends at an object that is responsible for its own thread safety. */
  private boolean startsNewPath(Referent receiver, Sign sign) {
    if (receiver instanceof ObjectPath path && !path.isRoot()) {
      return sign.isByDesign()
          || sign == Sign.STATIC
          || (sign != Sign.NONE
              && !path.isLocal
              && (sign == Sign.LOCKS || !path.isKnownShared)
              && (!path.isStatic || path.passesElement || path.fields.size() > 1));
    }
    return sign != Sign.NONE && receiver == Untracked.UNKNOWN;
  }
}
