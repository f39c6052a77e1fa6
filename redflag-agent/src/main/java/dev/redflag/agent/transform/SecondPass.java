package dev.redflag.agent.transform;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A transformer for the classes outside the JDK that runs after the {@link HookTransformer}. */
@NullMarked
public abstract class SecondPass implements ClassFileTransformer {
  /** Returns the instrumented class, or null if it stays as it is. The hooks are off meanwhile. */
  protected abstract byte @Nullable [] weave(String className, byte[] bytes);

  /** Reports a class for which {@link #weave} has failed. The class loads without this pass. */
  protected abstract void reportFailure(String className, Throwable error);

  @Override
  public final byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String given,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    String name = CodeOrigin.nameOf(given, loader, bytes);
    if (name == null || loader instanceof AgentLoader || CodeOrigin.isJdk(name, module, loader)) {
      return null;
    }
    String className = name.replace('/', '.');
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return weave(className, bytes);
    } catch (Throwable error) {
      reportFailure(className, error);
      return null;
    } finally {
      t.inRuntime = outer;
    }
  }
}
