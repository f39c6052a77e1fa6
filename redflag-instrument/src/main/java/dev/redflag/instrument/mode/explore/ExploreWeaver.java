package dev.redflag.instrument.mode.explore;

import dev.redflag.instrument.classfile.WovenClassWriter;
import dev.redflag.instrument.schedule.MethodCode;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Instruments one class for exploration. It uses no lambdas, because it also sees the JDK load. */
public final class ExploreWeaver {
  /** How much of a class the scheduler sees. */
  public enum Role {
    /** Threads stop at its scheduling points. */
    APPLICATION,
    /** Threads stop in it only where they block. */
    FRAMEWORK,
    /** Like a framework, but the class may be loaded already and must keep its modifiers. */
    JDK
  }

  private ExploreWeaver() {}

  /** Returns true if the JDK class with this internal name is instrumented. */
  public static boolean concernsJdk(String name) {
    return JdkEvents.concerns(name);
  }

  /** Returns the instrumented class, or null if it needs no change. */
  public static byte @Nullable [] weave(byte[] bytes, Role role, Declarations declarations) {
    try {
      return weaveAs(bytes, role, declarations);
    } catch (MethodTooLargeException | ClassTooLargeException e) {
      if (role != Role.APPLICATION) {
        throw e;
      }
      return weaveAs(bytes, Role.FRAMEWORK, declarations);
    }
  }

  private static byte @Nullable [] weaveAs(byte[] bytes, Role role, Declarations declarations) {
    ClassReader reader = new ClassReader(bytes);
    ClassNode owner = new ClassNode();
    reader.accept(owner, ClassReader.EXPAND_FRAMES);
    if (role != Role.JDK) {
      declarations.add(owner);
    }
    if (role == Role.APPLICATION) {
      MethodReferences.expand(owner);
    }
    boolean changed = false;
    for (MethodNode method : owner.methods) {
      if (method.instructions.size() > 0) {
        changed |= weave(owner, method, role, declarations);
      }
    }
    if (!changed) {
      return null;
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    owner.accept(writer);
    return writer.toByteArray();
  }

  private static boolean weave(
      ClassNode owner, MethodNode method, Role role, Declarations declarations) {
    if (role != Role.JDK) {
      SynchronizedMethods.turnIntoBlock(owner, method);
    }
    MethodCode code = new MethodCode(owner, method);
    if (role == Role.APPLICATION) {
      new AccessPoints(code, declarations).weave();
    }
    MonitorEvents.weave(code, role);
    new BlockingCalls(code, role, declarations).weave();
    if (role == Role.JDK) {
      JdkEvents.weave(code);
    } else if (role == Role.FRAMEWORK) {
      TestRunners.weave(code);
    }
    boolean instance = (method.access & Opcodes.ACC_STATIC) == 0;
    if (instance && method.name.equals("run") && method.desc.equals("()V")) {
      ExploreHooks.atEntry(code, ExploreHooks.call("running", "()V"));
    }
    return code.changed;
  }
}
