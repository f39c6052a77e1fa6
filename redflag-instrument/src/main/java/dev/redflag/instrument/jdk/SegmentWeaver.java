package dev.redflag.instrument.jdk;

import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.config.UnsafeModes;
import dev.redflag.runtime.handle.AccessModes;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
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
          method.instructions.insertBefore(call, hook(call, method.maxLocals).instructions);
        }
      }
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    code.accept(writer);
    return writer.toByteArray();
  }

  /** The arguments of the call begin with the session, the base object and the offset. */
  private static MethodNode hook(MethodInsnNode call, int firstFree) {
    MethodNode hook = new MethodNode();
    Type[] arguments = Type.getArgumentTypes(call.desc);
    for (int i = arguments.length - 1; i >= 0; i--) {
      hook.visitVarInsn(arguments[i].getOpcode(Opcodes.ISTORE), firstFree + 2 * i);
    }
    load(hook, arguments, 3, firstFree);
    int mode = UnsafeModes.of(call.name.replace("Unaligned", ""));
    HookCalls.push(hook, mode >> AccessModes.WIDTH_SHIFT);
    HookCalls.hook(hook, "segmentResolved", "(Ljava/lang/Object;Ljava/lang/Object;JI)V");
    load(hook, arguments, arguments.length, firstFree);
    return hook;
  }

  private static void load(MethodNode hook, Type[] arguments, int count, int firstFree) {
    for (int i = 0; i < count; i++) {
      hook.visitVarInsn(arguments[i].getOpcode(Opcodes.ILOAD), firstFree + 2 * i);
    }
  }
}
