package dev.redflag.predict.runtime.hook;

import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.detector.Unobserved;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import jdk.internal.vm.annotation.DontInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Implements {@code ScheduleHook}: it guards against reentry and keeps errors from the program. */
@NullMarked
public final class ScheduleHooks {
  private static final Detector DETECTOR = Detectors.installed();
  private static final CallListener LISTENER = CallListeners.installed();

  private ScheduleHooks() {}

  /** Announces a call that takes a lock. Site 0 withdraws the announcement. */
  public static void lockCall(int site, boolean tries) {
    ThreadState t = Threads.current();
    if (!t.inRuntime) {
      try {
        DETECTOR.lockCall(t, site, tries);
      } catch (Throwable error) {
        Faults.caught(error);
      }
    }
  }

  /** Reports that the thread enters or leaves unobserved code. */
  @DontInline
  public static void unobserved(int effect) {
    ThreadState t = Threads.current();
    if (!t.inRuntime) {
      try {
        DETECTOR.unobserved(t, effect);
      } catch (Throwable error) {
        Faults.caught(error);
      }
    }
  }

  /** Returns the {@code Unobserved} constant for a call on an object. */
  @DontInline
  public static int visibility(@Nullable Object receiver) {
    if (receiver == null) {
      return Unobserved.NOTHING;
    }
    int cached = LISTENER.cachedVisibility(receiver.getClass());
    return cached >= 0 ? cached : computeVisibility(receiver);
  }

  @DontInline
  private static int computeVisibility(Object receiver) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      return outer ? Unobserved.NOTHING : LISTENER.visibility(receiver.getClass());
    } catch (Throwable error) {
      Faults.caught(error);
      return Unobserved.COMMUNICATES;
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Reports a call that may check or update a thread-safe container. */
  @DontInline
  public static void containerCall(@Nullable Object receiver, @Nullable Object key, int call) {
    if (receiver != null && LISTENER.isContainer(receiver)) {
      reportContainerCall(receiver, key, call);
    }
  }

  /** Reports a check or an update of a container, or of a volatile field of its holder. */
  @DontInline
  public static void reportContainerCall(Object container, @Nullable Object key, int call) {
    ThreadState t = Threads.current();
    boolean outer = t.enterRuntime();
    try {
      if (!outer) {
        LISTENER.containerCall(t, container, key, call);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      t.inRuntime = outer;
    }
  }

  /** Reports the arrival at a steering point, or with no parties the departure from it. */
  public static void steer(@Nullable Object target, @Nullable Object key, int parties) {
    ThreadState t = Threads.current();
    if (t.inRuntime) {
      return;
    }
    boolean outer = t.enterRuntime();
    try {
      if (parties == 0) {
        LISTENER.pass(t);
      } else {
        LISTENER.arrive(t, target, key, parties);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      t.inRuntime = outer;
    }
  }
}
