package dev.redflag.agent.mode.frameworks.adapter;

import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestTracker;
import org.jspecify.annotations.Nullable;

/** What the adapters of all frameworks and features share. */
public final class TestFeatures {
  public final TestTracker tracker;
  public final TestControls controls;
  public final TestExtension extension;

  /**
   * The JUnit Platform also reports the tests of other frameworks, whose own reports then do not
   * count.
   */
  public volatile boolean onPlatform;

  /** Spares a run without such calls the entries of {@link #callsOriginal}. */
  private volatile boolean hasCalledOriginal;

  /** Whether the current thread's next interception is an adapter's call of the original method. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<@Nullable Boolean> callsOriginal = new ThreadLocal<>();

  public TestFeatures(TestFailures failures, TestTracker tracker) {
    this.tracker = tracker;
    this.controls = failures.controls();
    this.extension = failures.extension();
  }

  /** Calls an intercepted method, whose point then lets it run. */
  public @Nullable Object callOriginal(FrameworkAdapter.Event event, String method) {
    hasCalledOriginal = true;
    callsOriginal.set(true);
    return Reflective.callDeclared(event.receiver(), method, event.arguments());
  }

  /** Returns true, once, at the point that {@link #callOriginal} reaches. */
  public boolean takeOriginalCall() {
    if (!hasCalledOriginal || callsOriginal.get() == null) {
      return false;
    }
    callsOriginal.remove();
    return true;
  }
}
