package dev.redflag.agent.mode.frameworks.adapter;

import static dev.redflag.agent.tests.TestTracker.unobserved;

import dev.redflag.agent.mode.explore.tests.ControlledTests;
import dev.redflag.agent.mode.twins.TwinMode;
import dev.redflag.agent.mode.twins.TwinSelection;
import dev.redflag.agent.mode.twins.round.Rounds;
import dev.redflag.agent.tests.Reflective;
import dev.redflag.agent.tests.TestControls;
import dev.redflag.agent.tests.TestExtension;
import dev.redflag.agent.tests.TestFailures;
import dev.redflag.agent.tests.TestTracker;
import dev.redflag.runtime.mode.explore.schedule.Schedules;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The features that an adapter serves. None of them knows a framework. */
public final class TestFeatures {
  public final TestTracker tracker;
  public final TestControls controls;
  public final TestExtension extension;

  /**
   * The JUnit Platform also reports the tests of other frameworks, whose own reports then do not
   * count.
   */
  public volatile boolean onPlatform;

  private final TwinMode twins;

  /** Whether the current thread's next interception is an adapter's call of the original method. */
  @SuppressWarnings("ThreadLocalUsage") // A JVM has one instance.
  private final ThreadLocal<@Nullable Boolean> callsOriginal = new ThreadLocal<>();

  public TestFeatures(TestFailures failures, TestTracker tracker, TwinMode twins) {
    this.tracker = tracker;
    this.controls = failures.controls();
    this.extension = failures.extension();
    this.twins = twins;
  }

  /** Returns the tests of a JVM that runs schedules. */
  public ControlledTests controlled() {
    return (ControlledTests) extension;
  }

  /** Returns true if the explorer has yet to take the test, and will call the framework again. */
  public boolean isBetweenSchedules() {
    return extension instanceof ControlledTests && Schedules.isInSetUp();
  }

  /** Returns the rounds of twins, or null while no test can ask for twins. */
  public @Nullable Rounds rounds() {
    TwinSelection selection = twins.selection();
    return selection == null ? null : selection.rounds();
  }

  /** Calls an intercepted method, whose point then lets it run. */
  public @Nullable Object callOriginal(FrameworkAdapter.Event event, String method) {
    callsOriginal.set(true);
    return Reflective.callDeclared(event.receiver(), method, event.arguments());
  }

  /** Returns true, once, at the point that {@link #callOriginal} reaches. */
  public boolean takeOriginalCall() {
    if (rounds() == null || callsOriginal.get() == null) {
      return false;
    }
    callsOriginal.remove();
    return true;
  }

  /** Returns a listener that does nothing. */
  public static Object muted(Class<?> type) {
    return Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> null);
  }

  /** The part of an adapter that runs twins, which exists once a test can ask for them. */
  public final class TwinPart<T> {
    private final Function<TwinSelection, T> factory;
    private volatile @Nullable T part;

    public TwinPart(Function<TwinSelection, T> factory) {
      this.factory = factory;
    }

    public @Nullable T get() {
      TwinSelection selection = twins.selection();
      return (selection == null || part != null) ? part : unobserved(t -> create(selection));
    }

    private synchronized T create(TwinSelection selection) {
      T known = part;
      T result = known == null ? factory.apply(selection) : known;
      part = result;
      return result;
    }

    /** Returns the part if an event comes from the framework's own thread, and not from a twin. */
    public @Nullable T observing(FrameworkAdapter.Event event) {
      Rounds rounds = rounds();
      if (rounds == null || rounds.isInTwin()) {
        return null;
      }
      twins.open(event.receiver().getClass().getModule());
      return get();
    }

    /** Returns the part if it may also take over from the framework. */
    public @Nullable T acting(FrameworkAdapter.Event event) {
      return isBetweenSchedules() ? null : observing(event);
    }
  }
}
