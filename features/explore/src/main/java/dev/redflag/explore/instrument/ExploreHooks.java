package dev.redflag.explore.instrument;

import dev.redflag.instrument.pipeline.MethodCode;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The instructions that call the explorer's hooks. */
final class ExploreHooks {
  static final String OWNER = "java/redflag/ExploreHook";
  static final String RUN_OWNER = "java/redflag/ExploreRunHook";
  static final String OBJECT = "Ljava/lang/Object;";
  static final String STRING = "Ljava/lang/String;";

  private ExploreHooks() {}

  static MethodInsnNode call(String name, String descriptor) {
    return new MethodInsnNode(Opcodes.INVOKESTATIC, OWNER, name, descriptor, false);
  }

  /** Returns the name of a method as reports show it, such as {@code Map$Entry.getKey}. */
  static String subjectOf(String owner, String name) {
    return owner.substring(owner.lastIndexOf('/') + 1) + '.' + name;
  }

  /** Turns a call into the call of a hook. */
  static void redirect(
      MethodCode code, MethodInsnNode call, String owner, String name, String descriptor) {
    code.replace(call, new MethodInsnNode(Opcodes.INVOKESTATIC, owner, name, descriptor, false));
  }

  /** Such a method has no points at plain accesses, and stored schedules count on that. */
  static boolean isComparison(MethodNode method) {
    return method.name.equals("equals") || method.name.equals("hashCode");
  }

  /** Appends the frame of a handler, if the class file has frames. */
  static void addHandlerFrame(ClassNode owner, InsnList code, Object... locals) {
    if ((owner.version & 0xFFFF) >= Opcodes.V1_6) {
      code.add(
          new FrameNode(
              Opcodes.F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"}));
    }
  }
}
