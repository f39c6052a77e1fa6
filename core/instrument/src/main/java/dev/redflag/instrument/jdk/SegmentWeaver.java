package dev.redflag.instrument.jdk;

import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.config.UnsafeModes;
import dev.redflag.instrument.flow.Operands;
import dev.redflag.runtime.handle.AccessModes;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Passes the address of each access to a {@code MemorySegment} to the runtime. A layout's handle
 * can add offsets and indexes to its coordinates, or have them bound, so the call site cannot know
 * the address. All handles, and the segment's own getters and setters, end in the classes woven
 * here.
 */
@NullMarked
final class SegmentWeaver {
  private static final String MEMORY = "jdk/internal/misc/ScopedMemoryAccess";

  private SegmentWeaver() {}

  static boolean concerns(String internalName) {
    return internalName.startsWith("java/lang/invoke/VarHandleSegmentAs");
  }

  static byte[] weave(byte[] bytes) {
    ClassReader reader = new ClassReader(bytes);
    ClassNode code = new ClassNode();
    reader.accept(code, 0);
    for (MethodNode method : code.methods) {
      for (AbstractInsnNode insn : method.instructions.toArray()) {
        if (insn instanceof MethodInsnNode call
            && call.getOpcode() == Opcodes.INVOKEVIRTUAL
            && call.owner.equals(MEMORY)) {
          method.instructions.insertBefore(call, hook(call, method.maxLocals));
        }
      }
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    code.accept(writer);
    return writer.toByteArray();
  }

  /** The arguments of the call begin with the session, the base object and the offset. */
  private static InsnList hook(MethodInsnNode call, int firstFree) {
    MethodNode hook = new MethodNode();
    hook.visitVarInsn(Opcodes.ALOAD, firstFree);
    hook.visitVarInsn(Opcodes.ALOAD, firstFree + 1);
    hook.visitVarInsn(Opcodes.LLOAD, firstFree + 2);
    int mode = UnsafeModes.of(call.name.replace("Unaligned", ""));
    HookCalls.push(hook, mode >> AccessModes.WIDTH_SHIFT);
    HookCalls.hook(hook, "segmentResolved", "(Ljava/lang/Object;Ljava/lang/Object;JI)V");
    return Operands.below(Operands.aboveTarget(call), firstFree, hook.instructions.toArray());
  }
}
