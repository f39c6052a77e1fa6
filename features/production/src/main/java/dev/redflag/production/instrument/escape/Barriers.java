package dev.redflag.production.instrument.escape;

import static dev.redflag.production.instrument.escape.EscapeHooks.cachingHook;
import static dev.redflag.production.instrument.escape.EscapeHooks.publish;
import static dev.redflag.production.instrument.escape.EscapeHooks.publishTop;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Inserts hooks wherever one method may make a reference visible to other threads. */
@NullMarked
final class Barriers {
  /** Bootstraps whose call sites retain no argument. */
  private static final Set<String> PLAIN_BOOTSTRAPS =
      Set.of(
          "java/lang/invoke/StringConcatFactory",
          "java/lang/runtime/ObjectMethods",
          "java/lang/runtime/SwitchBootstraps");

  private final EscapeClass owner;
  private final KeepingCalls calls;
  private final MethodNode method;
  private final boolean calledByJdk;

  Barriers(EscapeClass owner, KeepingCalls calls, MethodNode method, boolean calledByJdk) {
    this.owner = owner;
    this.calls = calls;
    this.method = method;
    this.calledByJdk = calledByJdk;
  }

  /** Instruments a field or array access if it stores a reference. */
  void weaveStore(AbstractInsnNode insn) {
    if (insn.getOpcode() == Opcodes.AASTORE) {
      method.instructions.insertBefore(insn, publishTop());
    } else if (insn instanceof FieldInsnNode field && calls.mayHold(Type.getType(field.desc))) {
      if (insn.getOpcode() == Opcodes.PUTSTATIC) {
        method.instructions.insertBefore(insn, publishTop());
      } else if (insn.getOpcode() == Opcodes.PUTFIELD) {
        InsnList code = new InsnList();
        code.add(new InsnNode(Opcodes.DUP2)); // base value base value
        code.add(cachingHook("store", "(Ljava/lang/Object;Ljava/lang/Object;I)V")); // base value
        method.instructions.insertBefore(insn, code);
      }
    }
  }

  /** Instruments a call if its target may retain the arguments or the result. */
  void weaveCall(MethodInsnNode call) {
    if (!owner.declaresTarget(call)
        && calls.mayKeep(call.getOpcode(), call.owner, call.name, call.desc)) {
      publishArguments(call, call.desc);
      publishResult(call, call.desc);
    }
  }

  /** Instruments an {@code invokedynamic} if it may retain the arguments or the result. */
  void weaveDynamicCall(InvokeDynamicInsnNode call) {
    if (!PLAIN_BOOTSTRAPS.contains(call.bsm.getOwner())) {
      publishArguments(call, call.desc);
      if (!call.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
        publishResult(call, call.desc);
      }
    }
  }

  /** Instruments an {@code areturn} if the JDK may receive the result. */
  void weaveReturn(AbstractInsnNode insn) {
    if (calledByJdk && calls.mayHold(Type.getReturnType(method.desc)) && !followsSharedLoad(insn)) {
      method.instructions.insertBefore(insn, publishTop());
    }
  }

  /** Publishes the parameters at the method entry if the JDK may have supplied them. */
  void weaveEntry() {
    if (!calledByJdk) {
      return;
    }
    InsnList code = new InsnList();
    int local = (method.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
    for (Type parameter : Type.getArgumentTypes(method.desc)) {
      if (calls.mayHold(parameter)) {
        code.add(new VarInsnNode(Opcodes.ALOAD, local));
        code.add(publish());
      }
      local += parameter.getSize();
    }
    method.instructions.insert(code);
  }

  /**
   * Whether the operand comes from an array or a static field, whose contents are always shared.
   */
  private static boolean followsSharedLoad(AbstractInsnNode insn) {
    AbstractInsnNode previous = insn.getPrevious(); // A jump to the instruction would add a label.
    return previous != null
        && (previous.getOpcode() == Opcodes.AALOAD || previous.getOpcode() == Opcodes.GETSTATIC);
  }

  private void publishArguments(AbstractInsnNode call, String descriptor) {
    Type[] arguments = Type.getArgumentTypes(descriptor);
    int first = 0;
    while (first < arguments.length && !calls.mayHold(arguments[first])) {
      first++;
    }
    if (first == arguments.length) {
      return;
    }
    InsnList code = new InsnList();
    int free = method.maxLocals;
    int[] locals = new int[arguments.length];
    for (int i = arguments.length - 1; i > first; i--) {
      locals[i] = free;
      free += arguments[i].getSize();
      code.add(new VarInsnNode(arguments[i].getOpcode(Opcodes.ISTORE), locals[i]));
    }
    code.add(publishTop());
    for (int i = first + 1; i < arguments.length; i++) {
      code.add(new VarInsnNode(arguments[i].getOpcode(Opcodes.ILOAD), locals[i]));
      if (calls.mayHold(arguments[i])) {
        code.add(publishTop());
      }
    }
    method.instructions.insertBefore(call, code);
  }

  private void publishResult(AbstractInsnNode call, String descriptor) {
    if (calls.mayHold(Type.getReturnType(descriptor))) {
      method.instructions.insert(call, publishTop());
    }
  }
}
