package dev.redflag.agent.lifecycle;

import java.lang.instrument.Instrumentation;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the commands of {@code jcmd} in this JVM. It avoids the platform MBean server, which would
 * set up the program's logging.
 */
@NullMarked
public final class DiagnosticCommands {
  private static final String PACKAGE = "com.sun.management.internal";

  private DiagnosticCommands() {}

  /** Gains access to the commands. Returns false if the JVM lacks the module jdk.management. */
  public static boolean open(Instrumentation instrumentation) {
    Module management = ModuleLayer.boot().findModule("jdk.management").orElse(null);
    if (management == null) {
      return false;
    }
    Map<String, Set<Module>> opens = Map.of(PACKAGE, Set.of(DiagnosticCommands.class.getModule()));
    instrumentation.redefineModule(management, Set.of(), Map.of(), opens, Set.of(), Map.of());
    return true;
  }

  /** Runs a command and returns its output. {@link #open} must have succeeded. */
  public static String execute(String command) throws ReflectiveOperationException {
    Class.forName(PACKAGE + ".PlatformMBeanProviderImpl", true, null); // loads the native code
    Class<?> commands = Class.forName(PACKAGE + ".DiagnosticCommandImpl", true, null);
    Method execute = commands.getDeclaredMethod("executeDiagnosticCommand", String.class);
    execute.setAccessible(true);
    return (String) execute.invoke(Unsafe.getUnsafe().allocateInstance(commands), command);
  }
}
