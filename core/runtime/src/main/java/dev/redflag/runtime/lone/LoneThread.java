package dev.redflag.runtime.lone;

import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Activity.Role;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;
import org.jspecify.annotations.Nullable;

/**
 * The phase in which the main thread works alone, and skips accesses that cannot race.
 *
 * <p>The main thread is alone while every other thread of the program is an idle worker of a JDK
 * pool. It then skips the locations that have no history, or all locations if every recorded access
 * happens before it. The phase ends before any thread is started or any worker is woken.
 */
public final class LoneThread {
  /*
   * A skipped access cannot race with an earlier one, by the second sentence above. It cannot race
   * with a later one, because another thread runs the program's code only after a start, a
   * submission or an interrupt, each of which orders it after the phase. No other thread runs
   * during the phase, so a hook that does not ask this class merely checks more than it must.
   *
   * The only state is the main thread's ThreadState.checks. Only the main thread begins the phase:
   * it sets REVIEWING, examines the other threads, and replaces that value atomically. A thread
   * that starts or wakes another one meanwhile sets CHECKS_ALL, which makes the replacement fail.
   */

  /** The slow paths between two attempts to begin the phase. It affects only the speed. */
  private static final int REVIEW_PERIOD = 8_192;

  /** Null if this run has no phase. */
  @Stable private static @Nullable ThreadState main;

  private static volatile boolean restarts;

  private LoneThread() {}

  /**
   * Begins the phase. The caller is the main thread, before the program starts.
   *
   * @param again whether the phase may begin again after it has ended
   */
  public static void begin(boolean again) {
    ThreadState t = Threads.current();
    t.activity.role = Role.PROGRAM;
    t.setChecks(ThreadState.CHECKS_NONE);
    main = t;
    restarts = again;
  }

  /** Returns true if the current thread skips all locations, whatever their history. */
  @ForceInline
  public static boolean skipsAll() {
    ThreadState t = main;
    return t != null && t.thread == Thread.currentThread() && t.ignoresHistory();
  }

  /**
   * Returns true if the current thread skips an array or JDK object, which has no history unless it
   * has an identity hash. This is the form for inlined checks, which count nothing.
   */
  @ForceInline
  public static boolean skips(Object object) {
    ThreadState t = main;
    return t != null
        && t.thread == Thread.currentThread()
        && (t.ignoresHistory() || (t.isAlone() && Memory.seemsUnhashed(object)));
  }

  /** Like {@link #skips(Object)}, given the current thread's state. */
  @ForceInline
  public static boolean skips(ThreadState t, Object object) {
    return t.isAlone() && (t.ignoresHistory() || Memory.seemsUnhashed(object));
  }

  /** The gate of the slow paths. Returns true if an access is skipped, and counts it. */
  @ForceInline
  public static boolean trySkip(ThreadState t, boolean hasNoHistory) {
    Activity activity = t.activity;
    if (--activity.untilReview < 0) {
      review(t);
      return false; // Another thread may have added a history since the caller looked.
    }
    if (t.ignoresHistory() || (t.isAlone() && hasNoHistory)) {
      activity.skippedAccesses++;
      return true;
    }
    return false;
  }

  /** Counts a slow path, and returns true if {@link #trySkip} would have nothing to do. */
  @ForceInline
  public static boolean isFarOff(ThreadState t) {
    return !t.isAlone() && --t.activity.untilReview > 0;
  }

  /** Returns true if this run has a phase, and the given thread is not the one that skips. */
  public static boolean isOtherThread(ThreadState t) {
    return main != null && t != main;
  }

  /** Returns true if the phase can begin again after it has ended. */
  public static boolean restarts() {
    return restarts;
  }

  /** Ends the phase. */
  static void end() {
    ThreadState t = main;
    if (t != null) {
      t.setChecks(ThreadState.CHECKS_ALL);
    }
  }

  /** Ends the phase for the rest of the run. */
  public static void endForGood() {
    restarts = false;
    end();
  }

  /** Notes that a thread is about to be started. */
  public static void onStart(ThreadState child) {
    child.activity.role = Role.STARTED;
    if (child.virtual) {
      restarts = false; // The JVM wakes the carriers of virtual threads by itself.
    }
    end();
  }

  /** Notes that the current thread ends. */
  public static void onEnd(ThreadState t) {
    OtherAccesses.onEnd(t);
  }

  /** Notes that the current thread starts a test. Hooks must be off. */
  public static void onTestStart(ThreadState t) {
    t.activity.role = Role.PROGRAM;
    if (t == main) {
      tryToBegin(t);
    } else {
      end();
    }
  }

  @DontInline
  private static void review(ThreadState t) {
    if (t.inRuntime) {
      t.activity.untilReview = 0;
      return;
    }
    t.activity.untilReview = Math.max(REVIEW_PERIOD, 64 * Threads.living());
    if (t.activity.role == Role.SYSTEM || t.activity.role == Role.RUNNER) {
      endForGood(); // This thread was expected to run no checked code.
    } else if (t == main && restarts) {
      tryToBegin(t);
    }
  }

  private static void tryToBegin(ThreadState t) {
    if (t.ignoresHistory()) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      t.setChecks(ThreadState.REVIEWING);
      if (OtherThreads.areIdle(t) && restarts) {
        t.finishReview(
            OtherAccesses.allHappenBefore(t)
                ? ThreadState.CHECKS_NONE
                : ThreadState.CHECKS_HISTORY);
      }
    } catch (VirtualMachineError e) {
      // The state REVIEWING checks every access, and the program must not see the error.
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Returns the number of skipped accesses, except those that an inlined check has skipped. */
  public static long skippedAccesses() {
    ThreadState t = main;
    return t == null ? 0 : t.activity.skippedAccesses;
  }
}
