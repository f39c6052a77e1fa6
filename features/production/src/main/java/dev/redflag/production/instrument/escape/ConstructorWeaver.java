package dev.redflag.production.instrument.escape;

import static dev.redflag.production.instrument.escape.EscapeHooks.cachingHook;
import static dev.redflag.production.instrument.escape.EscapeHooks.hook;
import static dev.redflag.production.instrument.escape.EscapeHooks.publish;
import static dev.redflag.production.instrument.escape.EscapeHooks.publishTop;

import dev.redflag.instrument.flow.Instructions;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Marks a new object as local, directly after its {@code super(...)} or {@code this(...)} call. */
@NullMarked
final class ConstructorWeaver {
  private final EscapeClass owner;
  private final KeepingCalls calls;

  ConstructorWeaver(EscapeClass owner, KeepingCalls calls) {
    this.owner = owner;
    this.calls = calls;
  }

  /** Returns a constructor's {@code super(...)} or {@code this(...)} call, if it is unambiguous. */
  static @Nullable MethodInsnNode findDelegation(MethodNode constructor) {
    if (Instructions.losesThis(constructor)) {
      return null;
    }
    int pendingAllocations = 0;
    MethodInsnNode found = null;
    for (AbstractInsnNode insn : constructor.instructions) {
      if (insn.getOpcode() == Opcodes.NEW) {
        pendingAllocations++;
      } else if (insn instanceof MethodInsnNode call
          && call.getOpcode() == Opcodes.INVOKESPECIAL
          && call.name.equals("<init>")) {
        if (pendingAllocations > 0) {
          pendingAllocations--;
        } else if (found == null) {
          found = call;
        } else {
          return null;
        }
      }
    }
    return found;
  }

  /**
   * Instruments a constructor.
   *
   * @param delegation the result of {@link #findDelegation}
   * @param uninitialized the instructions that use the object before it is initialized
   */
  void weave(
      MethodNode constructor,
      @Nullable MethodInsnNode delegation,
      Set<AbstractInsnNode> uninitialized) {
    if (delegation == null) {
      // The object stays shared, and so does everything that the prologue stores in it.
      for (AbstractInsnNode insn : uninitialized) {
        if (insn instanceof FieldInsnNode field && calls.mayHold(Type.getType(field.desc))) {
          constructor.instructions.insertBefore(insn, publishTop());
        }
      }
      return;
    }
    InsnList code = new InsnList();
    if (owner.isMarkSufficient() && EscapeClass.isRoot(delegation.owner)) {
      emitMark(code);
    } else if (owner.hasFinalizer()) { // The JVM retains the object for the finalizer thread.
      code.add(new VarInsnNode(Opcodes.ALOAD, 0));
      code.add(publish());
    }
    if (!uninitialized.isEmpty()) {
      code.add(new VarInsnNode(Opcodes.ALOAD, 0));
      code.add(hook("constructed", "(Ljava/lang/Object;)V"));
    }
    constructor.instructions.insert(delegation, code);
  }

  private void emitMark(InsnList code) {
    code.add(new VarInsnNode(Opcodes.ALOAD, 0)); // this
    if (owner.isAlwaysTracked() && owner.isFinal) {
      code.add(new InsnNode(Opcodes.ICONST_1)); // this local
    } else {
      code.add(new VarInsnNode(Opcodes.ALOAD, 0)); // this this
      code.add(cachingHook("born", "(Ljava/lang/Object;I)Z")); // this local
    }
    code.add(new FieldInsnNode(Opcodes.PUTFIELD, owner.name, EscapeClass.MARK, "Z"));
  }
}
