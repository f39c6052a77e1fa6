package dev.redflag.instrument.mode.twins;

import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.sharing.SharedByDesign;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.MethodNode;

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
      String descriptor = code.method.desc;
      if (name.equals("<clinit>") || name.startsWith("$") || (access & Opcodes.ACC_BRIDGE) != 0) {
        continue;
      }
      MethodNode out = new MethodNode();
      HookCalls hooks = new HookCalls(out, owner + name + descriptor);
      MethodVisitor next = meets ? new MeetingSites(out, hooks, owner, name, role) : out;
      code.rewrite(
          switch (role) {
            case LIBRARY -> new LibraryHooks(out, hooks, owner, access, name);
            case TEST -> new TestCodeHooks(next, hooks, owner, access, name, descriptor, types);
            case MAIN -> new MainCodeHooks(next, hooks, access, name, types);
          },
          out);
    }
    if (role == Role.TEST) {
      received.requireChecksInPlace(); // Its hooks replace objects.
    }
  }
}
