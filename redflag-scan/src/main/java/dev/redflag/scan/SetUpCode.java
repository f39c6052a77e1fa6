package dev.redflag.scan;

import dev.redflag.instrument.effects.CodeStep;
import dev.redflag.scan.Conflict.Cause;
import dev.redflag.scan.Conflict.Side;
import dev.redflag.scan.code.EntryMethods.Phase;
import dev.redflag.scan.code.ScannedMethod;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;

/**
 * Recognizes the conflicts of a library in which one access only sets things up. Such code is often
 * reachable from any public method, although users run it before they start their threads.
 */
final class SetUpCode {
  private static final Pattern STORES_SETTING =
      Pattern.compile("(set|use|configure|(de|un)?register|start)([A-Z].*)?");
  private static final Pattern INITIALIZES =
      Pattern.compile(
          "(init|initiali[sz]e|configure|start(up)?|set[uU]p)([A-Z].*)?|deserialize|readFields");

  private static final Pattern ENDS = Pattern.compile("close|stop|shut[dD]own|destroy|dispose");

  private static final int MAX_HOPS = 4;

  private SetUpCode() {}

  static boolean explains(Conflict conflict, CodeWalk walk) {
    ObjectPath path = conflict.variable().path();
    Side write = conflict.write();
    Side other = conflict.other();
    ScannedMethod writer = write.trace().entry();
    if (walk.shared.signOf(path.rootClass).isByDesign()
        || walk.shared.signOf(writer.owner).isByDesign()
        || conflict.cause() == Cause.READ_LOCK) {
      return false;
    }
    boolean overwrites = conflict.variable().object() == null && !write.updates();
    if (path.isStatic
        && (overwrites || AccessLog.ARRAY.equals(conflict.variable().object()))
        && isPartOfCommand(writer)) {
      return true;
    }
    if (conflict.cause() == Cause.NO_LOCK) {
      if ((path.fields.size() > 1 && (passes(write, ENDS) || isRemote(conflict)))
          || (overwrites
              && (write.storesConstant() || other.manner().phase() == Phase.REGISTRATION))) {
        return true;
      }
      return write.manner().phase() == Phase.REGISTRATION
          ? (overwrites || path.fields.size() > 1)
          : (overwrites && path.fields.size() == 1 && storesSetting(write.trace().method()));
    }
    if ((writer.name.equals("reset") && !other.manner().isWrite())
        || releasesState(conflict)
        || storesSetting(other.trace().entry())
        || refusesOnceInUse(write.trace().method())
        || (!path.isStatic && writer.name.equals("<init>"))
        || (overwrites
            && storesSetting(writer)
            && (path.isStatic || hasUnlockedSetter(path, walk)))) {
      return true;
    }

    return conflict.cause() != Cause.INSTANCE_LOCK
        && !conflict.isDoubleCheck()
        && (passes(other, INITIALIZES) || passes(write, INITIALIZES));
  }

  /** Only the flag that says so is meant to be used while an object is being closed. */
  private static boolean releasesState(Conflict conflict) {
    return conflict
            .write()
            .trace()
            .outwards()
            .map(CallTrace::method)
            .anyMatch(
                method ->
                    method.symbol.descriptor().startsWith("()")
                        && ENDS.matcher(method.name).matches())
        && !conflict.variable().path().last().symbol.valueClass().isEmpty();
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
  private static boolean isRemote(Conflict conflict) {
    return conflict.write().trace().hops() > MAX_HOPS
        && !Conflict.isScratchObject(conflict.variable());
  }

  /** One setter without synchronization shows that a class is configured before it is shared. */
  private static boolean hasUnlockedSetter(ObjectPath path, CodeWalk walk) {
    return path.rootClass.methods.values().stream()
        .filter(
            method ->
                method.is(Opcodes.ACC_PUBLIC)
                    && !method.is(Opcodes.ACC_SYNCHRONIZED)
                    && storesSetting(method))
        .flatMap(method -> method.steps.stream())
        .filter(step -> step.kind() == CodeStep.Kind.WRITE && step.locks().isEmpty())
        .map(step -> walk.code.field(step.symbol()))
        .anyMatch(field -> field != null && !field.is(Opcodes.ACC_VOLATILE));
  }

  private static boolean refusesOnceInUse(ScannedMethod method) {
    return storesSetting(method)
        && method.steps.stream()
            .anyMatch(step -> step.symbol().owner().equals("java/lang/IllegalStateException"));
  }

  private static boolean storesSetting(ScannedMethod method) {
    return STORES_SETTING.matcher(method.name).matches();
  }

  private static boolean passes(Side access, Pattern names) {
    return access.trace().outwards().anyMatch(at -> names.matcher(at.method().name).matches());
  }
}
