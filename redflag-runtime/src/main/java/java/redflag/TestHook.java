package java.redflag;

import dev.redflag.runtime.work.TestControl;
import dev.redflag.runtime.work.TestListener;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the instrumented classes of test frameworks call. */
@NullMarked
public final class TestHook {
  private static volatile @Nullable TestListener listener;

  private static volatile @Nullable TestControl control;

  private TestHook() {}

  /** Sets the receiver of all events. */
  public static void install(TestListener receiver, TestControl controller) {
    control = controller;
    listener = receiver;
  }

  /**
   * Makes tests fail that cause a race. Called by {@code redflag-junit}.
   *
   * @return false if the detector in this JVM does not attribute races to tests
   */
  public static boolean failRacingTests() {
    TestListener to = listener;
    if (to != null) {
      to.failRacingTests();
    }
    return to != null;
  }

  /** See {@link TestListener#platformRegistered}. */
  public static void platformRegistered(Object descriptor) {
    installed().platformRegistered(descriptor);
  }

  /** See {@link TestListener#platformStarted}. */
  public static void platformStarted(Object descriptor) {
    installed().platformStarted(descriptor);
  }

  /** See {@link TestListener#platformFinished}. */
  public static Object platformFinished(Object descriptor, Object result) {
    Object reported = installed().platformFinished(descriptor, result);
    if (reported == result) {
      control().platformResult(descriptor, result);
    }
    return reported;
  }

  /** See {@link TestListener#junit4Started}. */
  public static void junit4Started(Object description) {
    installed().junit4Started(description);
  }

  /** See {@link TestListener#junit4Finished}. */
  public static void junit4Finished(Object notifier, Object description) {
    installed().junit4Finished(notifier, description);
  }

  /** See {@link TestListener#testNgSwitched}. */
  public static void testNgSwitched(@Nullable Object result) {
    installed().testNgSwitched(result);
  }

  /** See {@link TestControl#platformSkip}. */
  public static Object platformSkip(Object node, Object context, Object result) {
    return control().platformSkip(node, context, result);
  }

  /** See {@link TestControl#junit4Ignores}. */
  public static boolean junit4Ignores(boolean ignored, Object runner, Object method) {
    return ignored || control().junit4Ignores(runner, method);
  }

  /** See {@link TestControl#junit4Children}. */
  public static Object junit4Children(Object children, Object runner, Object notifier) {
    return control().junit4Children(children, runner, notifier);
  }

  /** See {@link TestControl#junit3Starting}. */
  public static void junit3Starting(Object test, Object notifier) {
    control().junit3Starting(test, notifier);
  }

  /** See {@link TestControl#junit4Failed}. */
  public static void junit4Failed(Object failure) {
    control().junit4Failed(failure);
  }

  /** TestNG is about to call its listeners, before or after it invokes a method. */
  public static void testNgInvocation(Object phase, Object result) {
    if (phase.toString().equals("AFTER_INVOCATION")) {
      control().testNgResult(result, installed().testNgFinishing());
      return;
    }
    RuntimeException skip = control().testNgSkip(result);
    if (skip != null) {
      throw skip;
    }
  }

  private static TestControl control() {
    TestControl to = control;
    if (to == null) {
      throw new IllegalStateException("no test control is installed");
    }
    return to;
  }

  private static TestListener installed() {
    TestListener to = listener;
    if (to == null) {
      throw new IllegalStateException("no test listener is installed");
    }
    return to;
  }
}
