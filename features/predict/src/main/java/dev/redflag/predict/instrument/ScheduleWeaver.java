package dev.redflag.predict.instrument;

import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.config.SteeringPoint;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Requests the hooks of the selected schedule analyses.
 *
 * @param locks whether the calls of locks and loggers are announced
 * @param unobserved marks unobserved code; null without prediction
 * @param containers instruments the calls of containers; null without atomicity checks
 * @param steering the points at which threads are held back
 */
@NullMarked
public record ScheduleWeaver(
    Scope scope,
    Coverage coverage,
    boolean locks,
    @Nullable UnobservedCode unobserved,
    @Nullable ContainerCalls containers,
    List<SteeringPoint> steering) {
  private static final int METHOD_REFERENCE = 10;
  private static final int INTERFACE_METHOD_REFERENCE = 11;

  /** Requests the hooks of a class. */
  public void weave(String className, ReceivedClass received) {
    Scope.Verdict verdict = scope.of(className);
    boolean checked = verdict == Scope.Verdict.WHOLE;
    Predicate<MethodInsnNode> ofInterest =
        call ->
            needsHook(call)
                || (containers != null && checked && ContainerMethods.isContainerCall(call));
    if (verdict == Scope.Verdict.UNTOUCHED
        || !(unobserved != null
            || isSteered(className)
            || needHooks(references(received.reader, ofInterest))
            || (containers != null
                && checked
                && VolatileUpdates.mayOccurIn(received.reader.shape())))) {
      return;
    }
    for (MethodCode code : received.methods(MethodHooks.Layer.INNER)) {
      weave(code, checked, checked && scope.watches(className, code.method.name));
      if (!code.tryCommit()) {
        coverage.lightened(
            new Coverage.Lightened(
                className,
                code.method.name,
                "it is too large for the hooks of prediction and atomicity checks"));
        weave(code, checked, false);
      }
    }
    if (unobserved != null) {
      unobserved.setObserved(received.tree(), checked);
    }
  }

  private void weave(MethodCode code, boolean checked, boolean watched) {
    if (containers != null && watched) {
      containers.weave(code);
    }
    if (unobserved != null) {
      if (watched) {
        unobserved.weaveObserved(code);
      }
      unobserved.weaveUnobserved(
          code.in(watched ? MethodHooks.Layer.UNCHECKED : MethodHooks.Layer.OUTER), checked);
    }
    if (locks) {
      LockCalls.weave(code);
      LoggingCalls.weave(code);
    }
    if (!steering.isEmpty()) {
      SteeringWeaver.weave(code, steering);
    }
  }

  private boolean isSteered(String className) {
    return !steering.isEmpty()
        && steering.stream().anyMatch(point -> point.className().equals(className));
  }

  /** Returns whether a call gets a hook, whatever else its method does. */
  private boolean needsHook(MethodInsnNode call) {
    return locks && (LockCalls.takesLock(call) || LoggingCalls.logs(call));
  }

  private boolean needHooks(List<MethodInsnNode> calls) {
    for (MethodInsnNode call : calls) {
      if (needsHook(call)
          || ContainerMethods.effectOf(call) != ContainerMethods.Effect.NONE
          || ContainerMethods.mayGuardAny(call, calls)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the methods of interest that the constant pool names, each as a virtual call. */
  private static List<MethodInsnNode> references(
      ClassReader reader, Predicate<MethodInsnNode> ofInterest) {
    List<MethodInsnNode> found = new ArrayList<>();
    char[] buffer = new char[reader.getMaxStringLength()];
    for (int i = 1; i < reader.getItemCount(); i++) {
      int item = reader.getItem(i); // 0 for the second half of a long or a double
      int tag = item == 0 ? 0 : reader.readByte(item - 1);
      if (tag == METHOD_REFERENCE || tag == INTERFACE_METHOD_REFERENCE) {
        int nameAndType = reader.getItem(reader.readUnsignedShort(item + 2));
        MethodInsnNode call =
            new MethodInsnNode(
                Opcodes.INVOKEVIRTUAL,
                reader.readClass(item, buffer),
                reader.readUTF8(nameAndType, buffer),
                reader.readUTF8(nameAndType + 2, buffer));
        if (ofInterest.test(call)) {
          found.add(call);
        }
      }
    }
    return found;
  }
}
