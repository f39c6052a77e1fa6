package dev.redflag.agent.lifecycle;

import dev.redflag.agent.boot.PreMain;
import java.lang.instrument.Instrumentation;
import java.util.Map;
import java.util.Set;
import jdk.internal.misc.VM;

/** Lets the runtime and the agent see the packages of {@code java.base} that they are built on. */
public final class ModuleAccess {
  private ModuleAccess() {}

  /** Must run before the first class of the runtime is initialized. */
  public static void open(Instrumentation instrumentation) {
    Module boot = PreMain.class.getModule();
    Module agent = ModuleAccess.class.getModule();
    Map<String, Set<Module>> exports =
        Map.of(
            "jdk.internal.misc", Set.of(boot, agent),
            "jdk.internal.vm.annotation", Set.of(boot),
            "jdk.internal.ref", Set.of(agent),
            "jdk.internal.reflect", Set.of(agent),
            "jdk.internal.access", Set.of(agent),
            "jdk.internal.vm", Set.of(boot, agent));
    instrumentation.redefineModule(
        Object.class.getModule(), Set.of(), exports, Map.of(), Set.of(), Map.of());
  }

  /** Returns the JVM's own arguments, from all their sources, or null. Needs {@link #open}. */
  public static String[] jvmArguments() {
    return VM.getRuntimeArguments();
  }
}
