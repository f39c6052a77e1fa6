package dev.redflag.runtime.hook;

import static dev.redflag.runtime.detector.InstalledFastPath.FAST_PATH;

import dev.redflag.runtime.race.AssumedOrder;
import dev.redflag.runtime.site.ClassInitializers;
import dev.redflag.runtime.site.ClassRecord;
import dev.redflag.runtime.site.UnorderedUses;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Threads;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Removes the hook from the uses of a hot class once all threads are ordered after its initializer.
 *
 * <p>Such a use can acquire nothing, and neither can a use by a thread that is started later,
 * because that thread inherits its parent's clock. Only a thread that the program did not start,
 * such as the finalizer, may lack the edge. {@link AssumedOrder} supplies it, so the test of other
 * threads' clocks may be racy without causing a false positive.
 */
@NullMarked
final class SettledClasses {
  /** With more living threads than this, the test costs too much and rarely succeeds. */
  private static final int MAX_THREADS = 256;

  private SettledClasses() {}

  /** Settles a class that the current thread has used, if possible. Returns whether it did. */
  static boolean trySettle(ClassRecord record) {
    if (Threads.living() > MAX_THREADS) {
      return false;
    }
    List<ClassRecord> initializers = ClassInitializers.findFinished(record);
    if (initializers == null) {
      return false;
    }
    List<ThreadState> threads = Threads.all();
    for (ClassRecord initializer : initializers) {
      if (!isKnownToAll(initializer, threads)) {
        return false;
      }
    }
    AssumedOrder.addInitializers(initializers);
    UnorderedUses.note(record.number);
    return true;
  }

  private static boolean isKnownToAll(ClassRecord initializer, List<ThreadState> threads) {
    for (ThreadState thread : threads) {
      if (!thread.isIdleService() && !FAST_PATH.hasAcquired(thread, initializer.initialization)) {
        return false;
      }
    }
    return true;
  }
}
