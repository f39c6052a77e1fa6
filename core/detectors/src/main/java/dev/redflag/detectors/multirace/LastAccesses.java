package dev.redflag.detectors.multirace;

import dev.redflag.detectors.state.AccessVector;
import dev.redflag.detectors.state.SharableState;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The last read and the last write of each thread at a location, and the threads that have touched
 * it. Most locations are used by one thread, whose entries are in this object. The vectors are
 * allocated for a second thread.
 *
 * <p>The location's lock guards all methods except {@link #covers}.
 */
@NullMarked
abstract class LastAccesses extends SharableState {
  private static final class Vectors {
    final AccessVector reads = new AccessVector();
    final AccessVector writes = new AccessVector();
    final Touches touches = new Touches();
  }

  // The only thread so far. These fields keep their values once the vectors exist.
  private @Nullable MultiRaceThread first;
  private int arrivals;
  private long read;
  private long written;

  private volatile @Nullable Vectors vectors;

  @Override
  @ForceInline
  public final boolean covers(ThreadState t, boolean write) {
    if (t.isPresent(written) || (!write && t.isPresent(read))) {
      return true;
    }
    Vectors all = vectors;
    return all != null && ((!write && all.reads.has(t)) || all.writes.has(t));
  }

  /** Gives this unpublished object the entries of another one. */
  final void copyAccesses(LastAccesses other) {
    first = other.first;
    arrivals = other.arrivals;
    read = other.read;
    written = other.written;
    Vectors all = other.vectors;
    if (all != null) {
      Vectors copy = new Vectors();
      copy.reads.copyFrom(all.reads);
      copy.writes.copyFrom(all.writes);
      copy.touches.copyFrom(all.touches);
      vectors = copy;
    }
  }

  final void record(ThreadState t, MultiRaceThread me, int site, boolean write) {
    if (vectors == null
        && (first == null || (first == me && Epoch.thread(read | written) == t.number))) {
      if (first == null) {
        first = me;
      }
      arrivals = me.arrivals;
      if (write) {
        written = Epoch.at(t.useEpoch(), site);
      } else {
        read = Epoch.at(t.useEpoch(), site);
      }
    } else {
      (write ? writes() : reads()).set(t, site);
      vectors().touches.add(me, me.arrivals);
    }
  }

  final AccessVector reads() {
    return vectors().reads;
  }

  final AccessVector writes() {
    return vectors().writes;
  }

  /** Returns true if a thread other than this one may have accessed the location. */
  final boolean hasOthersThan(MultiRaceThread me) {
    return vectors != null || (first != null && first != me);
  }

  /** Returns true if all touches since the last cleaning precede a meeting. */
  final boolean wasTouchedOnlyBefore(BarrierMeeting meeting) {
    Vectors all = vectors;
    return all != null
        ? all.touches.allBefore(meeting)
        : (first == null || meeting.isAfter(first, arrivals));
  }

  /** Forgets the touches, before the access of a thread is recorded. */
  final void clearTouches(MultiRaceThread me) {
    if (hasOthersThan(me)) {
      vectors().touches.clear();
    }
  }

  private Vectors vectors() {
    Vectors all = vectors;
    if (all == null) {
      all = new Vectors();
      all.reads.start(read);
      all.writes.start(written);
      if (first != null) {
        all.touches.add(first, arrivals);
      }
      vectors = all;
    }
    return all;
  }
}
