package dev.redflag.twins.instrument;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.roles.SharedByDesign;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;

/** Requests the hooks of twins. They add no branch, so the stack map frames stay valid. */
public final class TwinWeaver {
  private TwinWeaver() {}

  /** What a class is to the tests. */
  public enum Role {
    MAIN,
    TEST,
    LIBRARY
  }

  /** Returns true if a class of a library needs hooks. */
  public static boolean concernsLibrary(String className) {
    return LibraryHooks.concerns(className);
  }

  /**
   * Requests the hooks of a class.
   *
   * @param meets whether threads wait for each other before writes and calls
   */
  public static void weave(ReceivedClass received, Role role, boolean meets, SharedByDesign types) {
    String owner = received.reader.getClassName();
    for (MethodCode code : received.methods(MethodHooks.Layer.OUTER)) {
      int access = code.method.access;
      String name = code.method.name;
      if (name.equals("<clinit>") || name.startsWith("$") || (access & Opcodes.ACC_BRIDGE) != 0) {
        continue;
      }
      HookCalls hooks = new HookCalls(owner + name + code.method.desc);
      if (role == Role.LIBRARY) {
        new LibraryHooks(hooks, owner, access, name).weave(code);
        continue;
      } else if (role == Role.MAIN) {
        weaveMain(code, hooks, types);
      } else {
        new TestCodeHooks(code, hooks, types).weave();
      }
      if (meets) {
        new MeetingSites(code, hooks, role).weave();
      }
    }
    if (role == Role.TEST) {
      received.requireChecksInPlace(); // Its hooks replace objects.
    }
  }

  /** Reports the methods of main code, the instances that they run on, and their singletons. */
  private static void weaveMain(MethodCode code, HookCalls hooks, SharedByDesign types) {
    if ((code.method.access & Opcodes.ACC_STATIC) == 0 && !code.method.name.equals("<init>")) {
      hooks.use();
    }
    if (!code.method.name.equals("<init>")) {
      hooks.atSite("enter");
      code.atEntry(hooks.take());
    }
    for (AbstractInsnNode insn : code.original) {
      if (insn.getOpcode() == Opcodes.ARETURN
          && types.producesSingleton(RecordedMethod.annotationsOf(code.method))) {
        hooks.reportTop("singleton");
        code.before(insn, hooks.take());
      }
    }
  }
}
