package dev.redflag.predict.runtime.deadlock;

import dev.redflag.predict.runtime.race.HardOrder;
import dev.redflag.runtime.thread.CallChain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A thread's request for a lock while it holds others. Changed under the graph's lock only. */
@NullMarked
final class Dependency {
  /** Identifies the thread. */
  final HardOrder thread;

  final String threadName;
  final Hold wanted;
  final Hold[] held;
  final int siteHash;

  /** The oldest first. */
  final List<Occurrence> occurrences = new ArrayList<>(1);

  /** The newest occurrence. The dependency's thread may read it without the lock. */
  @Nullable Occurrence latest;

  /** The stack trace of a request at the same sites; null in a replay. */
  @Nullable CallChain stack;

  Dependency(HardOrder thread, String threadName, Hold wanted, Hold[] held) {
    this.thread = thread;
    this.threadName = threadName;
    this.wanted = wanted;
    this.held = held;
    int hash = siteHash(wanted);
    for (Hold hold : held) {
      hash = (31 * hash) + siteHash(hold);
    }
    this.siteHash = hash;
  }

  /** The monitors of JDK classes have no sites, so their classes stand in. */
  static int siteHash(Hold hold) {
    Object monitor = hold.site() == 0 ? hold.lock().sync.get() : null;
    return monitor == null ? hold.site() : monitor.getClass().getName().hashCode();
  }

  /** Returns the hold that blocks another thread's request, or null. */
  @Nullable Hold blocking(Hold request) {
    for (Hold hold : held) {
      if (hold.excludes(request)) {
        return hold;
      }
    }
    return null;
  }

  /** Returns whether both can be pending at once: different threads, and no gate lock. */
  boolean canOverlap(Dependency other) {
    if (thread == other.thread || wanted.lock() == other.wanted.lock()) {
      return false;
    }
    for (Hold hold : other.held) {
      if (blocking(hold) != null) {
        return false;
      }
    }
    return true;
  }
}
