package dev.redflag.agent.schedule;

import dev.redflag.agent.boot.AgentLoader;
import dev.redflag.agent.transform.CodeOrigin;
import dev.redflag.instrument.schedule.ScheduleWeaver;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes each class outside the JDK to the {@link ScheduleWeaver}, after the main transformer. */
@NullMarked
final class ScheduleTransformer implements ClassFileTransformer {
  private final ScheduleWeaver weaver;
  private final Runnable onFailure;

  private ScheduleTransformer(ScheduleWeaver weaver, Runnable onFailure) {
    this.weaver = weaver;
    this.onFailure = onFailure;
  }

  static void register(Instrumentation instrumentation, ScheduleWeaver weaver, Runnable onFailure) {
    ScheduleTransformer transformer = new ScheduleTransformer(weaver, onFailure);
    // Loads what every later call needs: a transformer must not load classes for each class.
    transformer.transform(
        Object.class.getModule(), null, "java/lang/Object", null, null, new byte[0]);
    ThreadSafeContainers.contains(transformer); // it is called with the hooks on
    instrumentation.addTransformer(transformer, true);
  }

  @Override
  public byte @Nullable [] transform(
      Module module,
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (name == null || loader instanceof AgentLoader || CodeOrigin.isJdk(name, module, loader)) {
      return null;
    }
    String className = name.replace('/', '.');
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return weaver.weave(className, bytes);
    } catch (Throwable error) {
      onFailure.run();
      weaver.coverage().untouched(className, "it could not be instrumented: " + error);
      return null;
    } finally {
      t.inRuntime = outer;
    }
  }
}
