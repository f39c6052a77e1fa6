package java.redflag;

import dev.redflag.runtime.work.TestListener;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the instrumented classes of test frameworks call. */
@NullMarked
public final class TestHook {
  private static volatile @Nullable TestListener listener;

  private TestHook() {}

  /** Sets the receiver of all events. */
  public static void install(TestListener receiver) {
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

  /** See {@link TestListener#platformStarted}. */
  public static void platformStarted(Object descriptor) {
    installed().platformStarted(descriptor);
  }

  /** See {@link TestListener#platformFinished}. */
  public static Object platformFinished(Object descriptor, Object result) {
    return installed().platformFinished(descriptor, result);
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

  private static TestListener installed() {
    TestListener to = listener;
    if (to == null) {
      throw new IllegalStateException("no test listener is installed");
    }
    return to;
  }
}
