package java.redflag;

import dev.redflag.runtime.hook.EffectListener;
import dev.redflag.runtime.hook.HaltListener;
import dev.redflag.runtime.hook.StatementListener;
import dev.redflag.runtime.hook.SwitchListener;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.Hidden;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The hooks in {@link Runtime} and {@link System}, which every mode has, and those that show what a
 * test reaches.
 */
@NullMarked
public final class JvmHook {
  /** The flag of a method that any thread has entered. */
  public static final int ENTERED = 1;

  /** The flag of a method that a thread other than the test's has entered. */
  public static final int ENTERED_BESIDE_TEST = 2;

  private static volatile @Nullable HaltListener beforeHalt;

  private static volatile @Nullable EffectListener effects;

  private static volatile @Nullable StatementListener statements;

  /** Set before any class with {@link #onEntry} is loaded. */
  private static byte[] entered = {};

  private static volatile @Nullable SwitchListener switches;

  /** Not volatile: a stale value only changes the order in which tests are repeated. */
  private static @Nullable Thread testThread;

  /** The thread that has entered the project's code last, until two threads have overlapped. */
  private static @Nullable Thread latestThread;

  /** Every method of the project reads this and the previous field, so neither is volatile. */
  private static boolean hasOverlapped;

  private JvmHook() {}

  public static void watchEffects(EffectListener listener) {
    effects = listener;
  }

  public static void watchStatements(StatementListener listener) {
    statements = listener;
  }

  /** Sets the listener for switches of threads, and the array in which methods are marked. */
  public static void watchEntries(SwitchListener listener, byte[] marks) {
    entered = marks;
    switches = listener;
  }

  /** Called before a method reaches a network address, a process, a file or native code. */
  @Hidden
  public static void onEffect(@Nullable Object[] call, String event, String method)
      throws Exception {
    EffectListener listener = effects;
    if (listener != null && !Threads.current().inRuntime) {
      listener.onEffect(call, event, method);
    }
  }

  /** Called before an SQL statement is prepared or executed. */
  @Hidden
  public static void onStatement(@Nullable String sql) {
    StatementListener listener = statements;
    if (listener != null && sql != null && !Threads.current().inRuntime) {
      listener.onStatement(sql);
    }
  }

  /** Notes that the current thread starts a test or its set-up. */
  public static void onTestStart() {
    testThread = Thread.currentThread();
  }

  /** Returns true if the project's code has run in two threads at once since the last reset. */
  public static boolean hasOverlapped() {
    return hasOverlapped;
  }

  /** Forgets which threads have run the project's code. */
  public static void resetOverlap() {
    latestThread = testThread;
    hasOverlapped = false;
  }

  /** Called at the start of a method of main code or test code. */
  @SuppressWarnings("ReferenceEquality") // A subclass of Thread may override equals.
  public static void onProjectCode() {
    if (!hasOverlapped && Thread.currentThread() != latestThread) {
      onSwitch();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private static void onSwitch() {
    SwitchListener listener = switches;
    if (listener != null && !Threads.current().inRuntime) {
      Thread previous = latestThread;
      latestThread = Thread.currentThread();
      if (listener.overlaps(previous, Thread.currentThread() == testThread)) {
        hasOverlapped = true;
      }
    }
  }

  /** Called at the start of a method. The test avoids a write to a shared cache line. */
  @SuppressWarnings("ReferenceEquality") // A subclass of Thread may override equals.
  public static void onEntry(int mark) {
    int flags = Thread.currentThread() == testThread ? ENTERED : (ENTERED | ENTERED_BESIDE_TEST);
    if ((entered[mark] & flags) != flags) {
      entered[mark] = (byte) (entered[mark] | flags);
    }
  }

  /** Sets the listener for a halt. */
  public static void beforeHalt(HaltListener listener) {
    beforeHalt = listener;
  }

  /** Called when the program halts the JVM, after its permission has been checked. */
  @Hidden
  public static void onHalt(int status) {
    HaltListener listener = beforeHalt;
    if (listener != null && !Threads.current().inRuntime) {
      listener.onHalt(status);
    }
  }

  /**
   * Returns the security manager that applies to the current thread. The agent works in the
   * program's threads, but not on the program's behalf, so none applies meanwhile. A privileged
   * block would not be enough, because a custom security manager need not respect it.
   */
  @Hidden
  public static @Nullable Object applicable(@Nullable Object securityManager) {
    return securityManager == null || Threads.current().inRuntime ? null : securityManager;
  }
}
