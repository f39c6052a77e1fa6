package dev.redflag.runtime.lone;

import dev.redflag.runtime.clock.ClockCounts;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Activity.Role;
import dev.redflag.runtime.thread.Skipped;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.Nullable;

/**
 * The phase in which one thread works alone, and skips the locations that have no history.
 *
 * <p>The phase begins with the main thread. It begins again at the start of a test and after a long
 * stretch alone, as far as {@link OtherThreads} allows. It ends when a thread starts or wakes
 * another one, or when another thread runs checked code.
 *
 * <p>Only accesses are skipped, and a race is always reported between two recorded accesses, so no
 * state of this class can cause a false positive. For that reason it needs no lock.
 */
public final class LoneThread {
  /** The slow paths between two reviews. */
  private static final int REVIEW_PERIOD = 4_096;

  /** A long stretch has at least this many reviews, and lasts at least {@link #STRETCH_NANOS}. */
  private static final int STRETCH_REVIEWS = 4;

  private static final long STRETCH_NANOS = 50_000_000;

  /** Null if the phase never begins again. */
  private static volatile @Nullable ThreadProbe probe;

  private static volatile @Nullable ThreadState lone;

  /** The lone thread while it skips everything. Not volatile, so that loops can hoist the load. */
  private static @Nullable Thread skipsEverything;

  /** The same thread while it also ignores the history of arrays and JDK objects. */
  private static @Nullable Thread ignoresHistory;

  /** True if a thread may have woken another one since the last review. */
  private static volatile boolean signalled;

  /** The thread that has made all reviews of the present stretch. */
  private static volatile @Nullable Activity candidate;

  /** True once the program can have threads that it does not start itself. */
  private static volatile boolean expectsUnstartedThreads;

  /** True if the project has created an object with a finalizer during this class of tests. */
  private static volatile boolean expectsFinalizer;

  private static long signalledAt = System.nanoTime();
  private static long classStartedAt = signalledAt;
  private static long stretchStart;
  private static int stretchReviews;
  private static long nextAssessment = signalledAt;
  private static long skippedByEndedThreads;
  private static boolean begun;

  private LoneThread() {}

  /**
   * Begins the phase. The caller is the main thread, before the program starts.
   *
   * @param others lets the phase begin again; null if every later access is needed
   */
  public static void begin(@Nullable ThreadProbe others) {
    ThreadState t = Threads.current();
    t.activity.role = Role.PROGRAM;
    probe = others;
    signalled = false;
    begun = true;
    candidate = t.activity;
    enter(t, Skipped.EVERYTHING, true);
  }

  /** Returns true if the current thread skips everything, without looking up its state. */
  @ForceInline
  public static boolean isCurrent() {
    return skipsEverything == Thread.currentThread();
  }

  /**
   * Returns true if the current thread skips all arrays and JDK objects, whatever their history.
   */
  @ForceInline
  public static boolean skipsAllObjects() {
    return ignoresHistory == Thread.currentThread();
  }

  /** Returns true if any thread may have skipped an access. */
  public static boolean hasBegun() {
    return begun;
  }

  /** Returns true if the phase can begin again after it has ended. */
  public static boolean restarts() {
    return probe != null;
  }

  /** Ends the phase. The lone thread may notice it a little later, if it is not the caller. */
  public static void end() {
    if (!signalled) {
      signalled = true;
    }
    ThreadState t = lone;
    if (t != null) {
      lone = null;
      stop(t);
    }
  }

  private static void stop(ThreadState t) {
    t.skip(Skipped.NOTHING);
    if (skipsEverything == t.thread) {
      skipsEverything = null;
    }
    if (ignoresHistory == t.thread) {
      ignoresHistory = null;
    }
  }

  /** Ends the phase for the rest of the run. */
  public static void endForGood() {
    probe = null;
    end();
  }

  /**
   * Keeps the project's code checked from now on, because the JVM may run it in a thread that
   * nobody starts or wakes: as a cleaner, signal handler, shutdown hook or callback.
   */
  public static void expectUnstartedThreads() {
    if (!expectsUnstartedThreads) {
      expectsUnstartedThreads = true;
      end();
    }
  }

  /** Keeps the project's code checked until the next test class, because a finalizer may run. */
  public static void expectFinalizer() {
    if (!expectsFinalizer) {
      expectsFinalizer = true;
      end();
    }
  }

  /** Notes that the current thread is about to start another one. */
  public static void onStart(ThreadState parent, ThreadState child) {
    child.activity.role = Role.STARTED;
    if (parent.activity.role != Role.RUNNER) {
      end();
    }
  }

  /** Notes that the current thread ends, which wakes the threads that join it. */
  public static void onEnd(ThreadState t) {
    OtherAccesses.onEnd(t);
    if (t.activity.skippedAccesses != 0) {
      skippedByEndedThreads += t.activity.skippedAccesses;
    }
    if (t.activity.role != Role.RUNNER) {
      end();
    }
  }

  /** Notes that the current thread is about to do something that may wake another one. */
  public static void onSignal(ThreadState t) {
    if (t.activity.role != Role.RUNNER && !(t == lone && t.activity.sole)) {
      end();
    }
  }

  /** Notes that the current thread is about to unpark or interrupt a thread. */
  public static void onWake(ThreadState t, Thread target) {
    if (probe == null || target == t.thread) {
      return;
    }
    ThreadState woken = Threads.peek(target);
    if (woken != null && woken.activity.role != Role.RUNNER && woken.activity.role != Role.SYSTEM) {
      woken.activity.wokenAt = System.nanoTime();
      end();
    }
  }

  /**
   * Notes that the current thread is about to park.
   *
   * @param timeoutNanos 0 if there is no timeout
   */
  public static void onPark(ThreadState t, long timeoutNanos) {
    if (probe != null) {
      t.activity.wokenAt = 0;
      t.activity.parkedUntil =
          timeoutNanos <= 0 ? 0 : System.nanoTime() + Math.min(timeoutNanos, Long.MAX_VALUE / 2);
    }
  }

  /**
   * Notes that a class of tests starts. The servers of earlier classes expect no more input. Hooks
   * must be off.
   */
  public static void onClassStart(ThreadState t) {
    expectsFinalizer = false;
    ThreadProbe others = probe;
    if (others != null && !t.isAlone()) {
      long now = System.nanoTime();
      noteRun(t, now);
      OtherThreads.observe(t, others, now);
      classStartedAt = now;
    }
  }

  /** Notes that the current thread starts a test. Hooks must be off. */
  public static void onTestStart(ThreadState t) {
    t.activity.role = Role.PROGRAM;
    ThreadProbe others = probe;
    if (others != null) {
      long now = System.nanoTime();
      noteRun(t, now);
      assess(t, others, now, t == lone);
    }
  }

  /** Begins, narrows or ends the phase. A thread calls it when its countdown has run out. */
  @DontInline
  static void review(ThreadState t) {
    t.activity.untilReview = REVIEW_PERIOD;
    ThreadProbe others = probe;
    if (t.inRuntime) {
      return;
    }
    if (t.activity.role == Role.RUNNER) {
      ThreadState alone = lone;
      if (alone != null) {
        ignoreHistory(alone, false); // The runner is about to record an access.
      }
      return;
    }
    if (others == null) {
      if (t != lone) {
        end();
      }
      return;
    }
    long now = System.nanoTime();
    noteRun(t, now);
    stretchReviews = Math.min(stretchReviews + 1, STRETCH_REVIEWS);
    if (stretchReviews == STRETCH_REVIEWS && now - stretchStart >= STRETCH_NANOS) {
      boolean outer = t.enterRuntime();
      try {
        assess(t, others, now, true);
      } catch (RuntimeException | VirtualMachineError e) {
        end(); // The access is then checked, and the program sees no error.
      } finally {
        t.inRuntime = outer;
      }
    }
  }

  /** Ends another thread's phase, and restarts the stretch if it was interrupted. */
  private static void noteRun(ThreadState t, long now) {
    t.activity.ranAt = now;
    if (t != lone) {
      stop(t);
      if (lone != null) {
        end();
      }
    }
    if (signalled || candidate != t.activity) {
      signalled = false;
      candidate = t.activity;
      signalledAt = now;
      stretchStart = now;
      stretchReviews = 0;
    }
  }

  /**
   * Lets a thread skip what the other threads allow.
   *
   * @param afterStretch false if the thread may only skip everything or nothing
   */
  private static void assess(ThreadState t, ThreadProbe others, long now, boolean afterStretch) {
    if ((t == lone && t.activity.sole && t.ignoresHistory())
        || (afterStretch && now - nextAssessment < 0)) {
      return;
    }
    OtherThreads.Assessment found =
        OtherThreads.assess(t, others, new OtherThreads.Times(now, signalledAt, classStartedAt));
    long took = System.nanoTime() - now; // A pause of the JVM must not put the next look far away.
    nextAssessment = now + Math.max(Math.min(100 * took, STRETCH_NANOS), 10 * took);
    Skipped allowed = found.skipped();
    if (allowed == Skipped.EVERYTHING && (expectsUnstartedThreads || expectsFinalizer)) {
      allowed = Skipped.DEPENDENCIES;
    }
    if (allowed == Skipped.EVERYTHING || (allowed == Skipped.DEPENDENCIES && afterStretch)) {
      enter(t, allowed, found.none());
    } else if (t == lone) {
      end();
    }
  }

  private static void enter(ThreadState t, Skipped skipped, boolean sole) {
    if (t != lone) {
      for (ThreadState other : Threads.all()) {
        if (other != t) {
          other.activity.untilReview = 0; // Its next slow path ends the phase.
        }
      }
    }
    t.activity.sole = sole;
    lone = t;
    t.skip(skipped);
    skipsEverything = skipped == Skipped.EVERYTHING ? t.thread : null;
    ignoreHistory(t, skipped == Skipped.EVERYTHING && OtherAccesses.allHappenBefore(t));
    Memory.U.fullFence();
    if (signalled || candidate != t.activity) { // Another thread has come in between.
      end();
      stop(t);
    }
  }

  private static void ignoreHistory(ThreadState t, boolean ignores) {
    t.ignoreHistory(ignores);
    // Only the slow paths count what they skip.
    ignoresHistory = (ignores && !ClockCounts.isEnabled()) ? t.thread : null;
  }

  /** Returns the number of skipped accesses, except those that an inlined check has skipped. */
  public static long skippedAccesses() {
    long sum = skippedByEndedThreads;
    for (ThreadState t : Threads.all()) {
      sum += t.activity.skippedAccesses;
    }
    return sum;
  }
}
