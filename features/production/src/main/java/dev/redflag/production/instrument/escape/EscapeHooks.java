package dev.redflag.production.instrument.escape;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Creates the calls of {@code EscapeHook}. */
@NullMarked
final class EscapeHooks {
  static final String OWNER = "java/redflag/EscapeHook";

  private EscapeHooks() {}

  static MethodInsnNode hook(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, OWNER, name, descriptor, false);
  }

  /** Returns the call that consumes a reference and marks its object as shared. */
  static InsnList publish() {
    return cachingHook("publish", "(Ljava/lang/Object;I)V");
  }

  /** Returns the call of a hook whose last argument is the first of two slots in the mark cache. */
  static InsnList cachingHook(String name, String descriptor) {
    InsnList code = new InsnList();
    code.add(new IntInsnNode(Opcodes.SIPUSH, MarkSlots.SHARED));
    code.add(hook(name, descriptor));
    return code;
  }

  /** Returns code that marks the object on top of the stack as shared, and leaves it there. */
  static InsnList publishTop() {
    InsnList code = new InsnList();
    code.add(new InsnNode(Opcodes.DUP));
    code.add(publish());
    return code;
  }
}
