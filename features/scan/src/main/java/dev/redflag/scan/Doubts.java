package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.instrument.effects.Sources;
import dev.redflag.instrument.roles.RoleFact;
import dev.redflag.scan.Conflict.Cause;
import dev.redflag.scan.Conflict.Side;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.ScannedMethod;
import dev.redflag.scan.code.SharedClasses.Sign;
import java.util.List;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;

/**
 * Recognizes the conflicts of a library in which one access only sets things up or ends them. Such
 * code is often reachable from any public method, although users run it while they have one thread.
 * What the code shows can refute a conflict. What a name suggests only ranks it last.
 */
record Doubts(Conflict conflict, CodeWalk walk) {
  private static final int MAX_HOPS = 4;

  private boolean appliesToLibrary() {
    return !walk.shared.signOf(conflict.variable().path().rootClass).isByDesign()
        && !walk.shared.signOf(conflict.write().trace().entry().owner).isByDesign()
        && conflict.cause() != Cause.READ_LOCK;
  }

  private boolean overwrites() {
    return conflict.variable().object() == null && !conflict.write().updates();
  }

  /** Returns true if the code shows that the write only configures. */
  boolean refute() {
    ObjectPath path = conflict.variable().path();
    Side write = conflict.write();
    ScannedMethod writer = write.trace().entry();
    if (isBoundByContainer(writer)) {
      return true;
    } else if (!appliesToLibrary() || conflict.involvesTask()) {
      return false;
    } else if (path.isStatic
        && (overwrites() || AccessLog.ARRAY.equals(conflict.variable().object()))
        && isPartOfCommand(writer)) {
      return true;
    } else if (conflict.cause() == Cause.NO_LOCK) {
      return (path.fields.size() > 1 && isRemote())
          || (overwrites()
              && (write.storesConstant()
                  || (write.storesArgument() && sets(write.trace().method()))));
    }
    return (overwrites() && refusesOnceInUse(write.trace().method()))
        || (overwrites()
            && walk.entries.isPlainSetter(writer)
            && (path.isStatic || hasUnlockedSetter()));
  }

  /** Returns true if the name of a method suggests that one access is not part of an operation. */
  boolean suggestSetUp() {
    Side write = conflict.write();
    Side other = conflict.other();
    if (conflict.involvesTask()) {
      return setsUpTask(write) || setsUpTask(other);
    } else if (conflict.cause() == Cause.NO_LOCK) {
      return write.manner().phase() == Phase.REGISTRATION
          || (appliesToLibrary() && overwrites() && passes(write, Doubts::sets))
          || (appliesToLibrary()
              && conflict.variable().path().fields.size() > 1
              && passes(write, Doubts::ends));
    } else if (!appliesToLibrary() || conflict.cause() == Cause.INSTANCE_LOCK) {
      return false;
    }
    boolean holdsObject = !conflict.variable().path().last().symbol.valueClass().isEmpty();
    return (holdsObject && passes(write, Doubts::ends))
        || other.manner().phase() == Phase.REGISTRATION
        || (!conflict.isDoubleCheck()
            && (passes(other, Doubts::sets) || passes(write, Doubts::starts)));
  }

  /** The end of an object overlaps its tasks, whereas its start and its settings precede them. */
  private static boolean setsUpTask(Side access) {
    return access.manner().timing().task() == null
        && access.manner().timing().beside().isEmpty()
        && access.manner().isWrite()
        && (access.manner().phase() == Phase.SETTING
            ? !access.storesConstant()
            : passes(access, Doubts::sets));
  }

  private static boolean ends(ScannedMethod method) {
    return method.symbol.descriptor().startsWith("()") && RoleFact.ENDING.lists(method.name);
  }

  private static boolean starts(ScannedMethod method) {
    return RoleFact.INITIALIZING.listsVerbOf(method.name) || RoleFact.STARTING.lists(method.name);
  }

  private static boolean sets(ScannedMethod method) {
    return starts(method) || RoleFact.REGISTERING.listsVerbOf(method.name);
  }

  private static boolean passes(Side access, Predicate<ScannedMethod> test) {
    return access.trace().outwards().map(CallTrace::method).anyMatch(test);
  }

  /** A command-line tool keeps its options in static fields, and has one thread. */
  private static boolean isPartOfCommand(ScannedMethod method) {
    ScannedMethod main = method.owner.methods.get("main([Ljava/lang/String;)V");
    return main != null
        && main.steps.stream()
            .anyMatch(
                step -> step.kind() == CodeStep.Kind.CALL && step.symbol().equals(method.symbol));
  }

  /** Deep inside a library, conditions usually keep a global object from being changed. */
  private boolean isRemote() {
    return conflict.write().trace().hops() > MAX_HOPS
        && !Conflict.isScratchObject(conflict.variable());
  }

  /** Only its container calls the setter of a bean's property, unless the scanned code does. */
  private boolean isBoundByContainer(ScannedMethod setter) {
    return overwrites()
        && conflict.write().manner().phase() == Phase.REGISTRATION
        && walk.shared.signOf(setter.owner) == Sign.BEAN
        && setter.name.startsWith("set")
        && setter.arity == 2
        && walk.entries.callersOf(setter).isEmpty();
  }

  private boolean refusesOnceInUse(ScannedMethod setter) {
    return conflict.write().trace().step().stored().ids().equals(List.of(Sources.parameter(1)))
        && setter.steps.stream()
            .anyMatch(step -> step.symbol().owner().equals("java/lang/IllegalStateException"));
  }

  /** One setter without synchronization shows that a class is configured before it is shared. */
  private boolean hasUnlockedSetter() {
    return conflict.variable().path().rootClass.methods.values().stream()
        .filter(
            method ->
                method.is(Opcodes.ACC_PUBLIC)
                    && !method.is(Opcodes.ACC_SYNCHRONIZED)
                    && walk.entries.isPlainSetter(method))
        .flatMap(method -> method.steps.stream())
        .filter(step -> step.kind() == CodeStep.Kind.WRITE && step.locks().isEmpty())
        .map(step -> walk.code.field(step.symbol()))
        .anyMatch(field -> field != null && !field.is(Opcodes.ACC_VOLATILE));
  }
}
