package dev.redflag.instrument.mode.twins;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import dev.redflag.instrument.roles.SharedByDesign;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;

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
      if (role == Role.TEST || isStaticSetter(code)) {
        weaveStaticStores(code, hooks, types); // No meeting may come between its two hooks.
      }
    }
    if (role == Role.TEST) {
      received.requireChecksInPlace(); // Its hooks replace objects.
    }
  }

  /** Reports the instances that main code runs on, and the singletons that it produces. */
  private static void weaveMain(MethodCode code, HookCalls hooks, SharedByDesign types) {
    if ((code.method.access & Opcodes.ACC_STATIC) == 0 && !code.method.name.equals("<init>")) {
      hooks.use();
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

  /**
   * Returns true if a method assigns one static field, and does not read it. Other main code, such
   * as a cache or a pool, may rely on the value that it stores.
   */
  private static boolean isStaticSetter(MethodCode code) {
    List<String> written = new ArrayList<>();
    Set<String> read = new HashSet<>();
    for (AbstractInsnNode insn : code.original) {
      if (insn.getOpcode() == Opcodes.PUTSTATIC) {
        written.add(((FieldInsnNode) insn).name);
      } else if (insn.getOpcode() == Opcodes.GETSTATIC) {
        read.add(((FieldInsnNode) insn).name);
      }
    }
    return written.size() == 1 && !read.contains(written.get(0));
  }

  /** Lets the agent choose the object that is stored in a static field, which may hold a mock. */
  private static void weaveStaticStores(MethodCode code, HookCalls hooks, SharedByDesign types) {
    for (AbstractInsnNode insn : code.original) {
      if (insn.getOpcode() == Opcodes.PUTSTATIC
          && insn instanceof FieldInsnNode field
          && field.desc.startsWith("L")) {
        String type = Type.getType(field.desc).getInternalName();
        if (type.startsWith("java/")
            || type.startsWith("javax/")
            || TestCodeHooks.canCast(code, type, types)) {
          hooks.beforeStore(field.owner + '.' + field.name, type);
          code.before(insn, hooks.take());
          hooks.afterStore();
          code.after(insn, hooks.take());
        }
      }
    }
  }
}
