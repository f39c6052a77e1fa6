package dev.redflag.predict.runtime.detector;

import dev.redflag.predict.runtime.deadlock.LockNode;
import dev.redflag.predict.runtime.race.Edge;
import dev.redflag.predict.runtime.race.LockHistory;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.sync.SyncObject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the schedule analyses keep of one synchronization object. It is also its hard edge. */
@NullMarked
final class ScheduleSync extends Edge {
  private static final long STATE = Memory.offset(SyncObject.class, "scheduleState");

  /** The edge as prediction sees it; null without prediction. */
  final @Nullable Edge dependencies;

  // Created by a holder of the lock. Readers that race for that use the monitor of this object.
  private volatile @Nullable LockNode node;
  volatile @Nullable LockHistory history;

  private ScheduleSync(boolean predicts) {
    dependencies = predicts ? new Edge() : null;
  }

  static @Nullable ScheduleSync find(SyncObject sync) {
    return (ScheduleSync) sync.scheduleState;
  }

  static ScheduleSync of(SyncObject sync, boolean predicts) {
    ScheduleSync known = find(sync);
    if (known != null) {
      return known;
    }
    ScheduleSync created = new ScheduleSync(predicts);
    Object other = Memory.U.compareAndExchangeReference(sync, STATE, null, created);
    return other == null ? created : (ScheduleSync) other;
  }

  LockNode node(SyncObject sync) {
    LockNode known = node;
    return known != null ? known : createNode(sync);
  }

  private synchronized LockNode createNode(SyncObject sync) {
    LockNode known = node;
    if (known == null) {
      known = new LockNode(sync);
      node = known;
    }
    return known;
  }

  LockHistory history(SyncObject sync) {
    LockHistory known = history;
    return known != null ? known : createHistory(sync);
  }

  private synchronized LockHistory createHistory(SyncObject sync) {
    LockHistory known = history;
    if (known == null) {
      known = new LockHistory(sync);
      history = known;
    }
    return known;
  }
}
