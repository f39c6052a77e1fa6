package dev.redflag.agent.transform;

import dev.redflag.instrument.jdk.JvmHookWeaver;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Installs the hooks that let the agent report before a halt, and work under a security manager.
 */
@NullMarked
public final class JvmHooks implements ClassFileTransformer {
  /** The classes that get a hook. */
  static final List<Class<?>> CLASSES =
      allowsSecurityManager() ? List.of(Runtime.class, System.class) : List.of(Runtime.class);

  private final Instrumentation instrumentation;
  private volatile boolean applied;

  private JvmHooks(Instrumentation instrumentation) {
    this.instrumentation = instrumentation;
  }

  private static boolean allowsSecurityManager() {
    String byDefault = Runtime.version().feature() == 17 ? "allow" : "disallow";
    return !System.getProperty("java.security.manager", byDefault).equals("disallow");
  }

  /**
   * Registers the transformer, so that a mode can retransform the classes together with its own.
   */
  public static JvmHooks register(Instrumentation instrumentation) {
    JvmHooks hooks = new JvmHooks(instrumentation);
    instrumentation.addTransformer(hooks, true);
    return hooks;
  }

  /** Installs the hooks in a running JVM, but only if it has a security manager. */
  @SuppressWarnings("removal")
  public static void applyIfRestricted(Instrumentation instrumentation) {
    if (System.getSecurityManager() != null) {
      Threads.current(); // The hook must not have to load these classes.
      register(instrumentation).ensureApplied();
    }
  }

  /** Retransforms the classes, unless the mode has done so. */
  public void ensureApplied() {
    if (!applied) {
      try {
        instrumentation.retransformClasses(CLASSES.toArray(new Class<?>[0]));
      } catch (UnmodifiableClassException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (redefined == null || !CLASSES.contains(redefined)) {
      return null;
    }
    applied = true;
    return JvmHookWeaver.weave(bytes);
  }
}
