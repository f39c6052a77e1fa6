package dev.redflag.predict.instrument;

import dev.redflag.instrument.config.Scope;
import dev.redflag.instrument.flow.Instructions;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.runtime.config.FieldFilter;
import dev.redflag.runtime.detector.Unobserved;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Marks where a thread passes between code whose accesses are reported and code whose accesses are
 * not. Safe for use by several threads.
 */
@NullMarked
public final class UnobservedCode {
  private final Scope scope;
  private final FieldFilter fields;

  /** The classes whose objects run only observed code, apart from what they inherit. */
  private final Set<String> observed = ConcurrentHashMap.newKeySet();

  /** The classes that contain a method reference to unobserved code. */
  private final Set<String> referring = ConcurrentHashMap.newKeySet();

  // Both are asked for at each call instruction, and matching their patterns is slow.
  private final Map<String, Scope.Verdict> verdicts = new ConcurrentHashMap<>();
  private final Map<List<Object>, Integer> jdkEffects = new ConcurrentHashMap<>();

  /**
   * Creates the weaver.
   *
   * @param fields selects the fields whose accesses are reported
   */
  public UnobservedCode(Scope scope, FieldFilter fields) {
    this.scope = scope;
    this.fields = fields;
  }

  /** Returns the {@code Unobserved} constant for calls on objects of a class. */
  public int visibility(Class<?> type) {
    String name = type.getName();
    int lambda = name.indexOf("$$Lambda");
    if (lambda > 0) {
      String host = name.substring(0, lambda);
      return (observed.contains(host) && !referring.contains(host))
          ? Unobserved.NOTHING
          : Unobserved.COMMUNICATES;
    }
    for (Class<?> c = type; c != null && !c.isArray(); c = c.getSuperclass()) {
      if (JdkVisibility.isObserved(c.getName())
          && !(c == Object.class && type.getClassLoader() == null && c != type)) {
        return Unobserved.NOTHING;
      }
      if (!observed.contains(c.getName()) && !(c == Thread.class && c != type)) {
        return Unobserved.COMMUNICATES;
      }
    }
    return Unobserved.NOTHING;
  }

  void setObserved(ClassNode owner, boolean isObserved) {
    String name = owner.name.replace('/', '.');
    if (isObserved && !hasNativeMethod(owner)) {
      observed.add(name);
    } else {
      observed.remove(name);
    }
  }

  private static boolean hasNativeMethod(ClassNode owner) {
    for (MethodNode method : owner.methods) {
      if ((method.access & Opcodes.ACC_NATIVE) != 0) {
        return true;
      }
    }
    return false;
  }

  /**
   * Weaves a method whose accesses are not reported: its critical sections cannot be reordered.
   *
   * @param callersTrustIt whether its callers take it for observed code
   */
  void weaveUnobserved(MethodCode code, boolean callersTrustIt) {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call && call.name.equals("wait")) {
        weaveWait(code, call);
      } else if (LockCalls.startsSection(insn)) {
        code.after(insn, mark(Unobserved.COMMUNICATES));
      } else if (callersTrustIt && Instructions.isReturn(insn.getOpcode())) {
        code.before(insn, mark(Unobserved.COMMUNICATES));
      }
    }
    if (callersTrustIt || (code.method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
      code.atEntry(mark(Unobserved.COMMUNICATES));
    }
  }

  /** A wait that throws has also taken its monitor again. */
  private static void weaveWait(MethodCode code, MethodInsnNode call) {
    code.after(call, mark(Unobserved.COMMUNICATES));
    for (TryCatchBlockNode block : Instructions.handlersOf(code.method, call)) {
      AbstractInsnNode first = Instructions.nextReal(block.handler);
      if (first != null && Instructions.monitorExitOf(block.handler) == null) {
        code.before(first, mark(Unobserved.COMMUNICATES));
      }
    }
    if ((code.method.access & Opcodes.ACC_SYNCHRONIZED) == 0
        && !code.method.name.equals("<init>")) {
      code.onThrow(mark(Unobserved.COMMUNICATES));
    }
  }

  /** Weaves a method whose accesses are reported: its ways into other code are marked. */
  void weaveObserved(MethodCode code) {
    for (AbstractInsnNode insn : code.original) {
      if (insn instanceof MethodInsnNode call) {
        weaveCall(code, call);
      } else if (insn instanceof FieldInsnNode field && isUnreported(field)) {
        surround(code, field, Unobserved.COMMUNICATES);
      } else if (insn instanceof InvokeDynamicInsnNode dynamic) {
        weaveDynamic(code, dynamic);
      }
    }
  }

  private boolean isUnreported(FieldInsnNode field) {
    return !JdkVisibility.isJdk(field.owner)
        && (verdictOf(field.owner) == Scope.Verdict.SYNC_ONLY
            || !fields.watches(field.owner.replace('/', '.'), field.name));
  }

  private void weaveCall(MethodCode code, MethodInsnNode call) {
    if (call.name.equals("tryLock") && call.desc.endsWith(")Z")) {
      code.after(
          call,
          new InsnNode(Opcodes.DUP),
          Instructions.push(Unobserved.INSPECTS_THREADS),
          ScheduleCalls.hook("triedLock", "(ZI)V"));
    }
    boolean virtual = ScheduleCalls.isVirtual(call) && !isBoundInCaller(code.owner, call);
    int effect = effectOf(code.owner, call.owner, call.name, call.desc, virtual);
    if (effect == JdkVisibility.BY_RECEIVER) {
      code.below(
          call,
          Type.getArgumentTypes(call.desc),
          new InsnNode(Opcodes.DUP),
          ScheduleCalls.hook("calling", "(Ljava/lang/Object;)I"),
          new VarInsnNode(Opcodes.ISTORE, code.scratch));
      code.after(
          call,
          new VarInsnNode(Opcodes.ILOAD, code.scratch),
          ScheduleCalls.hook("unobserved", "(I)V"));
    } else if (effect != Unobserved.NOTHING) {
      surround(code, call, effect);
    }
  }

  /** Returns whether a call can only reach a method of the calling class. */
  private static boolean isBoundInCaller(ClassNode caller, MethodInsnNode call) {
    MethodNode method =
        call.owner.equals(caller.name) ? Instructions.methodOf(caller, call.name, call.desc) : null;
    return method != null
        && ((method.access | caller.access) & (Opcodes.ACC_PRIVATE | Opcodes.ACC_FINAL)) != 0;
  }

  private Scope.Verdict verdictOf(String internalName) {
    Scope.Verdict verdict = verdicts.get(internalName);
    if (verdict == null) {
      verdict = scope.of(internalName.replace('/', '.'));
      verdicts.put(internalName, verdict);
    }
    return verdict;
  }

  private int effectOfJdk(String owner, String name, String descriptor, boolean virtual) {
    List<Object> call = List.of(owner, name, descriptor, virtual);
    Integer effect = jdkEffects.get(call);
    if (effect == null) {
      effect = JdkVisibility.of(owner, name, descriptor, virtual);
      jdkEffects.put(call, effect);
    }
    return effect;
  }

  private int effectOf(
      ClassNode caller, String owner, String name, String descriptor, boolean virtual) {
    if (owner.startsWith("[")) {
      return Unobserved.NOTHING;
    }
    if (JdkVisibility.isJdk(owner)) {
      return effectOfJdk(owner, name, descriptor, virtual);
    }
    if (JdkVisibility.mayInspect(name, descriptor)) {
      return Unobserved.INSPECTS_THREADS;
    }
    return switch (verdictOf(owner)) {
      case UNTOUCHED -> Unobserved.NOTHING; // Redflag's own code
      case SYNC_ONLY -> Unobserved.COMMUNICATES;
      case WHOLE ->
          virtual
              ? JdkVisibility.BY_RECEIVER
              : (owner.equals(caller.name) && hasNativeMethod(caller))
                  ? Unobserved.COMMUNICATES
                  : Unobserved.NOTHING;
    };
  }

  private void weaveDynamic(MethodCode code, InvokeDynamicInsnNode dynamic) {
    String factory = dynamic.bsm.getOwner();
    if (factory.equals("java/lang/invoke/LambdaMetafactory")) {
      if (dynamic.bsmArgs[1] instanceof Handle target && !isObservedTarget(code.owner, target)) {
        referring.add(code.className());
      }
    } else if (!(factory.equals("java/lang/invoke/StringConcatFactory")
        && JdkVisibility.hasPlainArguments(dynamic.desc))) {
      surround(code, dynamic, Unobserved.COMMUNICATES);
    }
  }

  private boolean isObservedTarget(ClassNode host, Handle target) {
    boolean declaredHere =
        target.getOwner().equals(host.name)
            && host.methods.stream().anyMatch(m -> m.name.equals(target.getName()));
    boolean virtual =
        target.getTag() == Opcodes.H_INVOKEVIRTUAL || target.getTag() == Opcodes.H_INVOKEINTERFACE;
    return effectOf(
            host, target.getOwner(), target.getName(), target.getDesc(), virtual && !declaredHere)
        == Unobserved.NOTHING;
  }

  private static void surround(MethodCode code, AbstractInsnNode insn, int effect) {
    code.before(insn, mark(effect));
    code.after(insn, mark(effect));
  }

  private static AbstractInsnNode[] mark(int effect) {
    return new AbstractInsnNode[] {
      Instructions.push(effect), ScheduleCalls.hook("unobserved", "(I)V")
    };
  }
}
