package dev.redflag.runtime.lone;

import dev.redflag.runtime.thread.Activity;
import dev.redflag.runtime.thread.Activity.Role;
import dev.redflag.runtime.thread.Skipped;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;

/**
 * Decides how much a thread may skip, by what the other threads are doing. A skipped access is
 * missed only if another thread later makes a conflicting one without being ordered after it. A
 * thread that must first be woken through a synchronizer is so ordered; one that wakes by itself is
 * not.
 */
public final class OtherThreads {
  /** A timer that fires within this time is due, and so is a sleeper that ran within it. */
  private static final long HORIZON_NANOS = 3_000_000_000L;

  /** The time in which a woken thread is assumed to get a processor, or a reply to arrive. */
  private static final long WAKE_UP_NANOS = 1_000_000_000L;

  /** A thread that waits now still counts as running if it used more than 1/BUSY of the time. */
  private static final int BUSY = 4;

  /** Shorter intervals say nothing about a thread's share of the time. */
  private static final long MIN_LOOK_NANOS = 10_000_000;

  /** The code that starts threads for a test runner's own purposes. */
  private static final String[] RUNNERS = {
    "org.apache.maven.surefire.",
    "org.gradle.",
    "worker.org.gradle.",
    "com.intellij.rt.",
    "org.junit.jupiter.engine.extension.SameThreadTimeoutInvocation"
  };

  /** The JDK's cache of HTTP connections, whose threads call no other code. */
  private static final String KEEP_ALIVE = "sun.net.www.http.KeepAlive";

  /**
   * What the other threads allow.
   *
   * @param none true if no other thread of the program is alive
   */
  record Assessment(Skipped skipped, boolean none) {}

  /**
   * The times of a look at the threads, by {@link System#nanoTime}.
   *
   * @param signalledAt when a thread last did something that may wake another
   * @param classStartedAt when the current class of tests started
   */
  public record Times(long now, long signalledAt, long classStartedAt) {
    boolean isRecent(long time) {
      return now - time < WAKE_UP_NANOS && time - classStartedAt > 0;
    }
  }

  private OtherThreads() {}

  /** Reads the CPU time of all threads but one, so that a later look shows which have run since. */
  static void observe(ThreadState self, ThreadProbe probe, long now) {
    for (ThreadState other : Threads.all()) {
      if (other != self && counts(other, now)) {
        note(other.activity, probe.cpuNanos(other.thread, other.id), now);
      }
    }
  }

  private static void note(Activity other, long cpuNanos, long now) {
    if (cpuNanos < 0 || cpuNanos != other.cpuNanos) {
      other.ranAt = now;
    }
    other.cpuNanos = cpuNanos;
    other.observedAt = now;
  }

  /** Examines all threads but one. */
  static Assessment assess(ThreadState self, ThreadProbe probe, Times times) {
    Skipped allowed = Skipped.EVERYTHING;
    boolean none = true;
    for (ThreadState other : Threads.all()) {
      if (other != self && counts(other, times.now)) {
        none = false;
        ThreadProbe.Status status = probe.status(other.thread, other.id);
        long cpuNanos = probe.cpuNanos(other.thread, other.id);
        Skipped its = allowedBy(other.activity, status, cpuNanos, times);
        if (its == Skipped.NOTHING) {
          return new Assessment(its, false);
        }
        if (its == Skipped.DEPENDENCIES) {
          allowed = its;
        }
      }
    }
    return new Assessment(allowed, none);
  }

  /** Returns what one other thread allows, and notes its CPU time for the next look. */
  public static Skipped allowedBy(
      Activity other, ThreadProbe.Status status, long cpuNanos, Times times) {
    long now = times.now;
    boolean busy =
        cpuNanos - other.cpuNanos > Math.max(now - other.observedAt, MIN_LOOK_NANOS) / BUSY;
    note(other, cpuNanos, now);
    boolean woken = other.wokenAt != 0 && now - other.wokenAt < WAKE_UP_NANOS;
    if (woken && status != ThreadProbe.Status.NATIVE) {
      return Skipped.NOTHING;
    }
    boolean ranLately = now - other.ranAt < HORIZON_NANOS;
    if (status == ThreadProbe.Status.RUNNING) {
      // The JVM's own threads, such as the one for notifications, seem to run while they wait.
      return (busy || other.role != Role.SYSTEM) ? Skipped.NOTHING : Skipped.DEPENDENCIES;
    } else if (status == ThreadProbe.Status.NATIVE) {
      boolean expectsInput = times.isRecent(other.ranAt) || times.isRecent(times.signalledAt);
      return busy ? Skipped.NOTHING : unless(expectsInput);
    } else if (status == ThreadProbe.Status.SLEEPING) {
      return busy ? Skipped.NOTHING : unless(ranLately);
    } else if (status == ThreadProbe.Status.PARKED_WITH_TIMEOUT) {
      return unless(other.parkedUntil == 0 ? ranLately : other.parkedUntil - now < HORIZON_NANOS);
    }
    return Skipped.EVERYTHING;
  }

  private static Skipped unless(boolean due) {
    return due ? Skipped.DEPENDENCIES : Skipped.EVERYTHING;
  }

  private static boolean counts(ThreadState other, long now) {
    Activity activity = other.activity;
    if (activity.role == Role.STARTED) {
      activity.role = !other.virtual && isStartedByRunner(other) ? Role.RUNNER : Role.PROGRAM;
    }
    if (activity.role == Role.SYSTEM) {
      return activity.ranAt != 0 && now - activity.ranAt < WAKE_UP_NANOS;
    }
    return activity.role == Role.PROGRAM;
  }

  /** Judges by the innermost frame outside the JDK at the thread's start. */
  private static boolean isStartedByRunner(ThreadState thread) {
    StackTraceElement[] frames = thread.history.creation();
    for (int i = 0; frames != null && i < frames.length; i++) {
      if (frames[i].getClassName().startsWith(KEEP_ALIVE)) {
        return true;
      }
      String module = frames[i].getModuleName();
      if (module == null || !(module.startsWith("java.") || module.startsWith("jdk."))) {
        for (String runner : RUNNERS) {
          if (frames[i].getClassName().startsWith(runner)) {
            return true;
          }
        }
        return false;
      }
    }
    return false;
  }
}
