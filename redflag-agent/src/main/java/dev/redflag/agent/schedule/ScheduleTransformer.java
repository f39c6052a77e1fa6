package dev.redflag.agent.schedule;

import dev.redflag.agent.transform.SecondPass;
import dev.redflag.instrument.schedule.ScheduleWeaver;
import java.lang.instrument.Instrumentation;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Passes each class outside the JDK to the {@link ScheduleWeaver}, after the main transformer. */
@NullMarked
final class ScheduleTransformer extends SecondPass {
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
  protected byte @Nullable [] weave(String className, byte[] bytes) {
    return weaver.weave(className, bytes);
  }

  @Override
  protected void reportFailure(String className, Throwable error) {
    onFailure.run();
    weaver.coverage().untouched(className, "it could not be instrumented: " + error);
  }
}
