package dev.redflag.production.datacollider;

import dev.redflag.instrument.classfile.MethodPatch;
import dev.redflag.production.instrument.sampling.SiteWeaver;
import dev.redflag.production.runtime.sampling.FailureTraces;
import dev.redflag.runtime.jdk.objects.StateTable;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Notices the exceptions that JDK collections and formats throw. Their stack traces name one side
 * of a probable race. The hooks are in the exceptions' constructors, so other code pays nothing.
 */
@NullMarked
final class CollectionFailures implements ClassFileTransformer {

  /** The innermost caller is often a helper that was given the collection, such as a serializer. */
  private static final int CALLERS = 3;

  /** A class aims the sampler at most once in this time. */
  private static final long BETWEEN_AIMS = 10 * Account.MINUTE;

  private final Instrumentation instrumentation;
  private final Map<String, Long> lastFailure = new HashMap<>();
  private Set<String> callers = new LinkedHashSet<>();
  private boolean installed;

  CollectionFailures(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  /** Adds or removes the hooks. */
  void setInstalled(boolean wanted) {
    if (wanted == installed) {
      return;
    }
    installed = wanted;
    if (wanted) {
      instrumentation.addTransformer(this, true);
    } else {
      instrumentation.removeTransformer(this);
    }
    try {
      instrumentation.retransformClasses(FailureTraces.KINDS.toArray(new Class<?>[0]));
    } catch (UnmodifiableClassException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    return (redefined != null && FailureTraces.KINDS.contains(redefined))
        ? new Patch().weave(bytes)
        : null;
  }

  /** Examines the latest exceptions. */
  synchronized void collect(long now) {
    lastFailure.values().removeIf(time -> now - time >= BETWEEN_AIMS);
    for (Class<?> kind : FailureTraces.KINDS) {
      StackTraceElement[] trace = FailureTraces.take(kind);
      List<String> classes = trace == null ? List.of() : callersIn(trace);
      if (!lastFailure.keySet().containsAll(classes)) {
        classes.forEach(name -> lastFailure.put(name, now));
        callers.addAll(classes);
      }
    }
  }

  synchronized Set<String> callers() {
    return new LinkedHashSet<>(callers);
  }

  synchronized boolean hasCallers() {
    return !callers.isEmpty();
  }

  /** Returns the classes whose calls on a collection have failed since the last call. */
  synchronized Set<String> takeCallers() {
    Set<String> taken = callers;
    callers = new LinkedHashSet<>();
    return taken;
  }

  /** Returns the innermost classes of the program, if a non-thread-safe JDK object has thrown. */
  static List<String> callersIn(StackTraceElement[] trace) {
    List<String> classes = Arrays.stream(trace).map(StackTraceElement::getClassName).toList();
    boolean inCollection =
        classes.stream()
            .takeWhile(ClassPrices::isJdk)
            .filter(name -> name.startsWith("java.util.") || name.startsWith("java.text."))
            .anyMatch(name -> StateTable.row(name.replaceFirst("\\$.*", "")) != null);
    return inCollection
        ? classes.stream()
            .filter(name -> !ClassPrices.isJdk(name))
            .distinct()
            .limit(CALLERS)
            .toList()
        : List.of();
  }

  private static final class Patch extends MethodPatch {
    Patch() {
      super("<init>");
    }

    byte @Nullable [] weave(byte[] bytes) {
      return applyTo(bytes);
    }

    @Override
    protected boolean tryPatch(MethodNode method) {
      for (AbstractInsnNode insn : method.instructions.toArray()) {
        if (insn.getOpcode() == Opcodes.RETURN) {
          method.instructions.insertBefore(insn, new VarInsnNode(Opcodes.ALOAD, 0));
          method.instructions.insertBefore(
              insn,
              new MethodInsnNode(
                  Opcodes.INVOKESTATIC,
                  SiteWeaver.OWNER,
                  "onException",
                  "(Ljava/lang/Throwable;)V"));
        }
      }
      return true;
    }
  }
}
