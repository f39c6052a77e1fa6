package dev.redflag.instrument.schedule;

import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.config.Coverage;
import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.config.SteeringPoint;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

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
  public byte @Nullable [] weave(String className, byte[] bytes) {
    Scope.Verdict verdict = scope.of(className);
    if (verdict == Scope.Verdict.UNTOUCHED) {
      return null;
    }
    boolean checked = verdict == Scope.Verdict.WHOLE;
    ClassReader reader = new ClassReader(bytes);
    boolean everyMethod = (unobserved != null && checked) || isSteered(className);
    Predicate<MethodInsnNode> ofInterest =
        call ->
            needsHook(call)
                || (containers != null && checked && ContainerMethods.isContainerCall(call));
    if (!everyMethod && !needHooks(ClassOutline.references(reader, ofInterest))) {
      return null;
    }
    ClassOutline outline = new ClassOutline(reader, everyMethod ? null : ofInterest);
    Set<String> tooLarge = new HashSet<>();
    while (true) {
      try {
        return weave(reader, outline, everyMethod, checked, tooLarge);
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

  private boolean isSteered(String className) {
    return !steering.isEmpty()
        && steering.stream().anyMatch(point -> point.className().equals(className));
  }

  /** Returns whether a call gets a hook, whatever else its method does. */
  private boolean needsHook(MethodInsnNode call) {
    return (locks && (LockCalls.takesLock(call) || LoggingCalls.logs(call)))
        || (unobserved != null && UnobservedCode.startsSection(call));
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

  private byte @Nullable [] weave(
      ClassReader reader,
      ClassOutline outline,
      boolean everyMethod,
      boolean checked,
      Set<String> tooLarge) {
    ClassNode owner = outline.declarations;
    String className = owner.name.replace('/', '.');
    boolean complete = unobserved != null && checked && isFullyInstrumented(className);
    WovenClassWriter writer = new WovenClassWriter(reader);
    class Methods extends ClassVisitor {
      boolean changed;

      Methods() {
        super(Opcodes.ASM9, writer);
      }

      @Override
      public MethodVisitor visitMethod(
          int access,
          String name,
          String descriptor,
          @Nullable String signature,
          String @Nullable [] exceptions) {
        MethodVisitor out = super.visitMethod(access, name, descriptor, signature, exceptions);
        if (!everyMethod && !needHooks(outline.callsOf(name, descriptor))) {
          return out; // the writer copies the method without parsing it
        }
        boolean watched =
            checked && scope.watches(className, name) && !tooLarge.contains(name + descriptor);
        return new MethodNode(Opcodes.ASM9, access, name, descriptor, signature, exceptions) {
          @Override
          public void visitEnd() {
            if (instructions.size() > 0) {
              changed |= weave(new MethodCode(owner, this), checked, watched, complete);
            }
            accept(out);
          }
        };
      }
    }
    Methods methods = new Methods();
    reader.accept(methods, 0);
    byte[] woven = methods.changed ? writer.toByteArray() : null;
    if (unobserved != null) {
      unobserved.setObserved(owner, checked);
    }
    return woven;
  }

  /** Weaves a method, and returns whether it changed. */
  private boolean weave(MethodCode code, boolean checked, boolean watched, boolean complete) {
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

    return code.changed;
  }

  /** The lists of gaps are bounded. Once one is full, any class may have a gap. */
  private boolean isFullyInstrumented(String className) {
    if (coverage.untouchedClasses() + coverage.lightenedMethods() == 0) {
      return true;
    }
    return Math.max(coverage.untouchedClasses(), coverage.lightenedMethods()) <= Coverage.LISTED
        && coverage.untouched().stream().noneMatch(c -> c.className().equals(className))
        && coverage.lightened().stream().noneMatch(m -> m.className().equals(className));
  }
}
