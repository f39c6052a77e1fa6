package dev.redflag.instrument.jdk;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.DUP2;
import static org.objectweb.asm.Opcodes.PUTFIELD;

import dev.redflag.instrument.weave.calls.ArrayWrapperWeaver;
import dev.redflag.instrument.weave.emit.Emitter;
import dev.redflag.instrument.weave.emit.Hooks;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds hooks where a stream or a reader of the JDK reads the array that it wraps. */
@NullMarked
final class WrappedArrayPoints {
  private WrappedArrayPoints() {}

  static boolean concerns(String internalName) {
    return ArrayWrapperWeaver.isStream(internalName);
  }

  /** Instruments a method of a class that this weaver {@linkplain #concerns concerns}. */
  static void weave(MethodNode method) {
    if (method.name.equals("transferTo")) {
      // The destination may hand the array on, so the read is recorded first.
      Emitter.atStart(method.instructions).local(ALOAD, 0).push(-1).call(Hooks.WRAPPED_READ);
    } else if (method.name.startsWith("read")) {
      // Such a method moves the position past the elements that it reads.
      for (AbstractInsnNode insn : method.instructions.toArray()) {
        if (insn instanceof FieldInsnNode field
            && field.getOpcode() == PUTFIELD
            && field.name.equals("pos")) {
          Emitter.before(method.instructions, insn).op(DUP2).call(Hooks.WRAPPED_READ); // this end
        }
      }
    }
  }
}
