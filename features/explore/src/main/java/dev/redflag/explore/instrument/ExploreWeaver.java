package dev.redflag.explore.instrument;

import dev.redflag.instrument.classfile.RecordedMethod;
import dev.redflag.instrument.pipeline.MethodCode;
import dev.redflag.instrument.pipeline.MethodHooks;
import dev.redflag.instrument.pipeline.ReceivedClass;
import java.util.List;
import org.jspecify.annotations.Nullable;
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
   * Requests the hooks of a class outside the JDK. This must precede all other features, because it
   * first rewrites two constructs that cannot have points into equivalent ones that can.
   *
   * @param weakMemory whether the memory model gets its hooks. A class without points only reports
   *     that its methods have run.
   * @return the role that the class got, which has fewer hooks if a method would be too large
   */
  public static Role weave(
      ReceivedClass received, Role wanted, Declarations declarations, boolean weakMemory) {
    ClassNode owner = received.tree();
    declarations.add(received.reader.shape());
    if (wanted.hasPoints()) {
      MethodReferences.expand(owner, wanted.isProject(), weakMemory && wanted.isProject());
      received.requireChecksInPlace();
    }
    for (MethodNode method : owner.methods) {
      SynchronizedMethods.turnIntoBlock(owner, method);
    }
    for (Role role = wanted; ; role = role.isProject() ? Role.LIBRARY : Role.FRAMEWORK) {
      List<MethodCode> methods = received.methods(MethodHooks.Layer.OUTER);
      for (MethodCode code : methods) {
        weave(code, role, declarations, weakMemory);
      }
      if (received.tryCommit()) {
        if (role.isProject()) {
          ConditionWaits.weave(received, methods);
        }
        return role;
      } else if (role == Role.FRAMEWORK) {
        throw new IllegalStateException("a method would become too large");
      }
    }
  }

  private static void weave(
      MethodCode code, Role role, Declarations declarations, boolean weakMemory) {
    Sites sites = new Sites(code, role);
    if (weakMemory && role.isProject()) {
      sites.markOnlyExits();
    }
    if (role.hasPoints()) {
      new AccessPoints(code, sites, declarations).weave();

      if (role.isProject()) {
        ProjectCalls.weave(code, sites, declarations);
      }
      ClassUses.weave(code, sites, declarations);
      if (weakMemory) {
        new MemoryAccesses(code.in(MethodHooks.Layer.OUTER), sites, declarations).weave();
      }
      if (!ExploreHooks.isComparison(code.method)) {
        HashOrders.weave(code);
      }
    }
    weaveWaits(code, sites, role, declarations);
    if (role == Role.FRAMEWORK) {
      AccessPoints.weaveFramework(code, sites);

      if (weakMemory) {
        MemoryAccesses.markUnobserved(code);
      }
    }
    markRun(code);
  }

  /** Returns a JDK class with its hooks, or null if it needs none. */
  public static byte @Nullable [] weaveJdk(byte[] bytes, Declarations declarations) {
    ReceivedClass received = new ReceivedClass(new RecordedMethod.Reader(bytes));
    for (MethodCode code : received.methods(MethodHooks.Layer.OUTER)) {
      weaveJdk(code, declarations);
    }
    return received.write();
  }

  private static void weaveJdk(MethodCode code, Declarations declarations) {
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
      code.atEntry(ExploreHooks.call("running", "()V"));
    }
  }
}
