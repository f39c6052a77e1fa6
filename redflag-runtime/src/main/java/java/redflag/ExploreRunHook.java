package java.redflag;

import dev.redflag.runtime.mode.explore.hook.Takeover;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What launchers and test frameworks call during exploration; see {@link Takeover}. */
@NullMarked
public final class ExploreRunHook {
  private static volatile @Nullable Takeover takeover;

  private ExploreRunHook() {}

  /** Sets the receiver of all calls. */
  public static void install(Takeover receiver) {
    takeover = receiver;
  }

  static Takeover installed() {
    Takeover to = takeover;
    if (to == null) {
      throw new IllegalStateException("no explorer is installed");
    }
    return to;
  }

  /** Replaces the call of {@code Class.forName} by which a launcher loads the main class. */
  public static Class<?> loadMain(String name, boolean initialize, @Nullable ClassLoader loader)
      throws ClassNotFoundException {
    return installed().claimsMainClass(Class.forName(name, false, loader))
        ? ExploreMain.class
        : Class.forName(name, initialize, loader);
  }

  /** See {@link Takeover#onTestsBegin}. */
  public static void testsBegin() {
    installed().onTestsBegin();
  }

  /** See {@link Takeover#onClassEnd}. */
  public static void classEnd(@Nullable Object context) {
    installed().onClassEnd(context);
  }

  /** See {@link Takeover#skipsTearDown}. */
  public static boolean skipsTearDown() {
    return installed().skipsTearDown();
  }

  /** See {@link Takeover#listenerFor}. */
  public static Object listener(Object listener, Object type) {
    return installed().listenerFor(listener, (Class<?>) type);
  }

  /** See {@link Takeover#guardJunit4}. */
  public static Object junit4Guard(Object statement) {
    return installed().guardJunit4(statement);
  }

  /** See {@link Takeover#runJunit4BeforeTearDown}. */
  public static void junit4BeforeTearDown(Object statement) throws Throwable {
    installed().runJunit4BeforeTearDown(statement);
  }

  /** See {@link Takeover#onJupiterPrepare}. */
  public static void jupiterPrepare(Object descriptor, Object parentContext) {
    installed().onJupiterPrepare(descriptor, parentContext);
  }

  /** See {@link Takeover#tryRunJupiter}. */
  public static boolean jupiter(Object descriptor, Object context, Object executor)
      throws Throwable {
    return installed().tryRunJupiter(descriptor, context, executor);
  }

  /** See {@link Takeover#runJunit4}. */
  public static void junit4(Object statement, Object runner, Object description, Object notifier)
      throws Throwable {
    installed().runJunit4(statement, runner, description, notifier);
  }

  /** See {@link Takeover#runJunit3}. */
  public static void junit3(Object testCase) throws Throwable {
    installed().runJunit3(testCase);
  }

  /** See {@link Takeover#tryRunTestNg}. */
  public static @Nullable Object testNg(Object invoker, @Nullable Object[] arguments)
      throws Throwable {
    return installed().tryRunTestNg(invoker, arguments);
  }
}
