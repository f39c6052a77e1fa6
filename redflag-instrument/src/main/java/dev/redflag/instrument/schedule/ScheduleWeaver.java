package dev.redflag.instrument.schedule;

import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.config.SteeringPoint;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.AnalyzerException;

/**
 * Runs the selected weavers over a class that is already instrumented.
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
  /** Returns the class with its hooks, or null if it needs none. */
  public byte @Nullable [] weave(String className, byte[] bytes) throws AnalyzerException {
    Scope.Verdict verdict = scope.of(className);
    if (verdict == Scope.Verdict.UNTOUCHED || !mayConcern(className, bytes, verdict)) {
      return null;
    }
    Set<String> tooLarge = new HashSet<>();
    while (true) {
      try {
        return weave(className, bytes, verdict == Scope.Verdict.WHOLE, tooLarge);
      } catch (MethodTooLargeException e) {
        if (!tooLarge.add(e.getMethodName() + e.getDescriptor())) {
          throw e;
        }
        coverage.lightened(
            new Coverage.Lightened(
                className,
                e.getMethodName(),
                "it is too large for the hooks of prediction and atomicity checks"));
      }
    }
  }

  /** Searches the constant pool as text, which is much faster than parsing the class. */
  private boolean mayConcern(String className, byte[] bytes, Scope.Verdict verdict) {
    boolean checked = verdict == Scope.Verdict.WHOLE;
    if ((unobserved != null && checked)
        || steering.stream().anyMatch(point -> point.className().equals(className))) {
      return true;
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    return (locks
            && (text.contains("concurrent/locks/")
                || text.contains("\0\4lock")
                || text.contains("tryLock")
                || LoggingCalls.mayOccurIn(text)))
        || (unobserved != null && text.contains("monitorEntered"))
        || (containers != null && checked && text.contains("java/util/"));
  }

  private byte @Nullable [] weave(
      String className, byte[] bytes, boolean checked, Set<String> tooLarge)
      throws AnalyzerException {
    ClassReader reader = new ClassReader(bytes);
    ClassNode owner = new ClassNode();
    reader.accept(owner, 0);
    boolean complete = checked && isFullyInstrumented(className);
    boolean changed = false;
    for (MethodNode method : owner.methods) {
      if (method.instructions.size() > 0) {
        MethodCode code = new MethodCode(owner, method);
        boolean watched =
            checked
                && scope.watches(className, method.name)
                && !tooLarge.contains(method.name + method.desc);
        if (containers != null && watched) {
          containers.weave(code);
        }
        if (unobserved != null && watched && complete) {
          unobserved.weaveObserved(code);
        } else if (unobserved != null) {
          unobserved.weaveUnobserved(code, checked);
        }
        if (locks) {
          LockCalls.weave(code);
          LoggingCalls.weave(code);
        }
        if (!steering.isEmpty()) {
          SteeringWeaver.weave(code, steering);
        }
        changed |= code.changed;
      }
    }
    byte[] woven = null;
    if (changed) {
      ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
      owner.accept(writer);
      woven = writer.toByteArray();
    }
    if (unobserved != null) {
      unobserved.setObserved(owner, checked);
    }
    return woven;
  }

  private boolean isFullyInstrumented(String className) {
    return coverage.untouched().stream().noneMatch(c -> c.className().equals(className))
        && coverage.lightened().stream().noneMatch(m -> m.className().equals(className));
  }
}
