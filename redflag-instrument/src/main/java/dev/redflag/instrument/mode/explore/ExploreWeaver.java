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
    /** Threads stop at its scheduling points, and its calls are reported. */
    PROJECT,
    /** Like the project's other code, but the class belongs to its tests. */
    TEST,
    /** Threads stop at its scheduling points. */
    LIBRARY,
    /**
     * Threads stop in it where they block, at the first monitor of a call, and in deep schedules.
     */
    FRAMEWORK,
    /**
     * Threads stop in it where they block. It may be loaded already, and must keep its modifiers.
     */
    JDK;

    boolean isProject() {
      return this == PROJECT || this == TEST;
    }

    boolean hasPoints() {
      return isProject() || this == LIBRARY;
    }
  }

  /** An instrumented class would exceed a limit of the class file format. */
  public static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooLargeException(Throwable cause) {
      super(cause);
    }
  }

  private ExploreWeaver() {}

  /** Returns true if the JDK class with this internal name is instrumented. */
  public static boolean concernsJdk(String name) {
    return JdkEvents.concerns(name);
  }

  /** Returns true if a JDK class is instrumented, or is loaded now and may read a clock. */
  public static boolean concernsJdk(String name, byte[] bytes) {
    return JdkEvents.concerns(name) || JdkEvents.readsClock(name, bytes);
  }

  /**
   * Returns the role with less code that a class gets if it would be too large, if there is one.
   */
  public static @Nullable Role reduced(Role role) {
    if (role.isProject()) {
      return Role.LIBRARY;
    }
    return role == Role.LIBRARY ? Role.FRAMEWORK : null;
  }

  /**
   * Returns the instrumented class, or null if it needs no change.
   *
   * @param weakMemory whether the memory model gets its hooks. A class without points only reports
   *     that its methods have run.
   * @throws TooLargeException if the class or a method would be too large
   */
  public static byte @Nullable [] weave(
      byte[] bytes, Role role, Declarations declarations, boolean weakMemory) {
    ClassReader reader = new ClassReader(bytes);
    ClassNode owner = new ClassNode();
    boolean hasFrames = reader.readUnsignedShort(6) >= Opcodes.V1_6; // The JVM ignores older ones.
    reader.accept(owner, hasFrames ? ClassReader.EXPAND_FRAMES : ClassReader.SKIP_FRAMES);
    if (role != Role.JDK) {
      declarations.add(owner);
    }
    if (role.hasPoints()) {
      MethodReferences.expand(owner, role.isProject());
    }
    boolean changed = false;
    for (MethodNode method : owner.methods) {
      if (method.instructions.size() > 0) {
        changed |=
            role == Role.JDK
                ? weaveJdk(new MethodCode(owner, method), declarations)
                : weave(owner, method, role, declarations, weakMemory);
      }
    }
    if (!changed) {
      return null;
    } else if (role.isProject()) {
      ConditionWaits.weave(owner);
    }
    WovenClassWriter writer = new WovenClassWriter(reader);
    owner.accept(writer);
    try {
      return writer.toByteArray();
    } catch (MethodTooLargeException | ClassTooLargeException e) {
      throw new TooLargeException(e);
    }
  }

  private static boolean weave(
      ClassNode owner,
      MethodNode method,
      Role role,
      Declarations declarations,
      boolean weakMemory) {
    SynchronizedMethods.turnIntoBlock(owner, method);
    MethodCode code = new MethodCode(owner, method);
    Sites sites = new Sites(code, role);
    if (weakMemory && role.isProject()) {
      sites.markOnlyExits();
    }
    if (role.hasPoints()) {
      new AccessPoints(code, sites, declarations).weave();
      if (weakMemory) {
        MemoryCalls.reserveOperands(code);
      }
      if (role.isProject()) {
        ProjectCalls.weave(code, sites, declarations);
      }
      ClassUses.weave(code, sites, declarations);
      if (weakMemory) {
        new MemoryAccesses(code, sites, declarations).weave();
      }
      if (!ExploreHooks.isComparison(method)) {
        HashOrders.weave(code);
      }
    }
    weaveWaits(code, sites, role, declarations);
    if (role == Role.FRAMEWORK) {
      AccessPoints.weaveFramework(code, sites);
      TestRunners.weave(code);
      if (weakMemory) {
        MemoryAccesses.markUnobserved(code);
      }
    }
    markRun(code);
    return code.changed;
  }

  private static boolean weaveJdk(MethodCode code, Declarations declarations) {
    Sites sites = new Sites(code, Role.JDK);
    if (JdkEvents.controlsWaits(code.owner.name)) {
      weaveWaits(code, sites, Role.JDK, declarations);
    } else if (!JdkEvents.concerns(code.owner.name)) {
      new BlockingCalls(code, sites, Role.JDK, declarations).weaveClocks();
    }
    JdkEvents.weave(code, sites);
    JdkIo.weave(code);
    if (HashOrders.concernsJdk(code.owner.name)) {
      HashOrders.weave(code);
    }
    if (JdkEvents.controlsWaits(code.owner.name)) {
      markRun(code);
    }
    return code.changed;
  }

  private static void weaveWaits(
      MethodCode code, Sites sites, Role role, Declarations declarations) {
    MonitorEvents.weave(code, sites, role, declarations);
    new BlockingCalls(code, sites, role, declarations).weave();
  }

  private static void markRun(MethodCode code) {
    MethodNode method = code.method;
    boolean instance = (method.access & Opcodes.ACC_STATIC) == 0;
    if (instance && method.name.equals("run") && method.desc.equals("()V")) {
      ExploreHooks.atEntry(code, ExploreHooks.call("running", "()V"));
    }
  }
}
