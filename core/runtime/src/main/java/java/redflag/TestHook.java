package java.redflag;

import dev.redflag.runtime.work.TestListener;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the instrumented classes of test frameworks call. */
@NullMarked
public final class TestHook {
  /** The result of {@link #intercept} that lets a method of the framework run. */
  public static final Object PROCEED = new Object();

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

  /** See {@link TestListener#intercept}. */
  public static @Nullable Object intercept(
      @Nullable Object value, String point, Object receiver, @Nullable Object[] arguments)
      throws Throwable {
    TestListener to = listener;
    return to == null ? value : to.intercept(value, point, receiver, arguments);
  }
}
