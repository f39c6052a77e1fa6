package dev.redflag.agent.tests;

import dev.redflag.instrument.tests.TestFrameworkWeaver;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.redflag.TestHook;
import java.security.ProtectionDomain;
import org.jspecify.annotations.Nullable;

/** Instruments test frameworks as they are loaded, so that races can be attributed to tests. */
public final class TestFrameworks implements ClassFileTransformer {
  private TestFrameworks() {}

  /** Starts to follow the tests of this JVM. */
  public static void follow(
      Instrumentation instrumentation,
      TestFailures failures,
      TestCounts counts,
      Runnable atTestStart) {
    TestControls controls = failures.controls();
    TestHook.install(new TestTracker(failures, controls, counts, atTestStart), controls);
    TestFrameworks transformer = new TestFrameworks();
    // Loads what every later call needs: a transformer must not load classes for each class.
    transformer.transform(null, "", null, null, new byte[0]);
    instrumentation.addTransformer(transformer, true);
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      @Nullable String name,
      @Nullable Class<?> redefined,
      @Nullable ProtectionDomain domain,
      byte[] bytes) {
    if (name == null || !TestFrameworkWeaver.concerns(name)) {
      return null;
    }
    ThreadState t = Threads.current();
    boolean before = t.enterRuntime();
    try {
      return TestFrameworkWeaver.weave(bytes);
    } catch (RuntimeException | LinkageError error) {
      Faults.caught("the instrumentation of ", name, error);
      return null;
    } finally {
      t.inRuntime = before;
    }
  }
}
