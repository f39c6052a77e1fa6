package dev.redflag.runtime.hook;

import dev.redflag.runtime.detector.Detector;
import dev.redflag.runtime.detector.Detectors;
import dev.redflag.runtime.jdk.sync.ReferenceSteps;
import dev.redflag.runtime.lone.LoneThread;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncTable;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The releases that happen-before an object is found unreachable. Its finalizer, or the thread that
 * takes its reference from a queue, acquires them.
 */
@NullMarked
public final class ReachabilityHooks {
  private static final Detector DETECTOR = Detectors.installed();

  private ReachabilityHooks() {}

  /**
   * Runs at the end of a constructor, which happens-before the finalizer (JLS 17.4.5). The current
   * epoch is published early, so that it also covers the rest of a subclass's constructor.
   */
  public static void afterConstructor(@Nullable Object object) {
    if (DETECTOR == null || object == null) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        DETECTOR.releaseAhead(t, SyncTable.OBJECTS.get(object));
        LoneThread.endForGood(); // The finalizer can run at any time.
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /** Runs at a reachability fence, which happens-before the object is found unreachable. */
  public static void atFence(@Nullable Object object) {
    if (DETECTOR == null || object == null) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        DETECTOR.release(t, SyncTable.OBJECTS.get(object), EdgeKind.EDGE);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }

  /**
   * Runs after a reference with a queue is created. Both its creation and the referent's
   * reachability fences happen-before its removal from the queue.
   */
  public static void afterReferenceCreation(Object reference, @Nullable Object referent) {
    if (DETECTOR == null || referent == null) {
      return;
    }
    try {
      ThreadState t = Threads.current();
      if (!t.inRuntime) {
        DETECTOR.releaseAhead(t, SyncTable.OBJECTS.get(reference));
        ReferenceSteps.watch(reference, referent);
      }
    } catch (Throwable error) {
      Faults.lostOrder(error);
    }
  }
}
