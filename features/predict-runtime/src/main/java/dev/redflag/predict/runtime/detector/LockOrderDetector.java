package dev.redflag.predict.runtime.detector;

import dev.redflag.detectors.fasttrack.FastTrackDetector;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;

/** FastTrack, which also passes synchronization to the lock-order graph. Accesses cost no more. */
@NullMarked
public final class LockOrderDetector extends FastTrackDetector {
  private final ScheduleTracker tracker;

  public LockOrderDetector(ScheduleTracker tracker) {
    this.tracker = tracker;
  }

  @Override
  public boolean has(Capability c) {
    return c == Capability.SIGNALS || super.has(c);
  }

  @Override
  @ForceInline
  protected boolean ignoresAcquire(ThreadState t, SyncObject variable) {
    return ScheduleTracker.isRepeatedAcquire(t, variable);
  }

  @Override
  @ForceInline
  protected boolean ignoresRelease(ThreadState t, SyncObject variable) {
    return ScheduleTracker.isRepeatedRelease(t, variable);
  }

  @Override
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {
    super.acquire(t, object, kind);
    tracker.acquire(t, object, kind);
  }

  @Override
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {
    super.release(t, object, kind);
    tracker.release(t, object, kind);
  }

  @Override
  public void fork(ThreadState parent, ThreadState child) {
    super.fork(parent, child);
    tracker.fork(parent, child);
  }

  @Override
  public void lockCall(ThreadState t, int site, boolean tries) {
    tracker.lockCall(t, site, tries);
  }

  @Override
  public void unobserved(ThreadState t, int effect) {
    tracker.unobserved(t, effect);
  }

  @Override
  public String[] statistics() {
    return tracker.statistics(super.statistics());
  }
}
