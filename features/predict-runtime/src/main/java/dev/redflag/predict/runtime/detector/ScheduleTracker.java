package dev.redflag.predict.runtime.detector;

import dev.redflag.predict.runtime.deadlock.LockGraph;
import dev.redflag.predict.runtime.deadlock.LockNode;
import dev.redflag.predict.runtime.race.HardOrder;
import dev.redflag.predict.runtime.race.LockHistory;
import dev.redflag.predict.runtime.race.Point;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.SiteTable;
import dev.redflag.predict.runtime.race.Timeline;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.detector.Unobserved;
import dev.redflag.runtime.race.RaceSink;
import dev.redflag.runtime.site.AccessShape;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import java.util.ArrayList;
import java.util.List;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Passes the synchronization of a run to the lock-order graph and the predictor. Locks can be
 * reordered, and all other synchronization is a hard edge.
 */
@NullMarked
public final class ScheduleTracker {
  private final HardOrder.Ids ids = new HardOrder.Ids();
  private final SiteTable sites;
  private final @Nullable Predictor predictor;
  private final @Nullable LockGraph graph;
  private final RaceSink deadlocks;

  /** Whether the calls that take locks are announced, so that {@code tryLock} is recognized. */
  private final boolean announced;

  /**
   * Creates a tracker.
   *
   * @param announced whether the calls that take locks are announced
   * @param deadlocks receives the cycles of the graph
   */
  public ScheduleTracker(
      SiteTable sites,
      @Nullable Predictor predictor,
      @Nullable LockGraph graph,
      boolean announced,
      RaceSink deadlocks) {
    this.sites = sites;
    this.predictor = predictor;
    this.graph = graph;
    this.announced = announced;
    this.deadlocks = deadlocks;
  }

  /** Returns the predictor, if there is one. */
  public @Nullable Predictor predictor() {
    return predictor;
  }

  /** Returns the lock-order graph, if there is one. */
  public @Nullable LockGraph graph() {
    return graph;
  }

  SiteTable sites() {
    return sites;
  }

  ScheduleThread thread(ThreadState t) {
    return t.detectorState instanceof ScheduleThread known ? known : createThread(t);
  }

  private ScheduleThread createThread(ThreadState t) {
    HardOrder order = new HardOrder(ids);
    ScheduleThread created =
        new ScheduleThread(
            order, predictor == null ? null : new Timeline(order, t.history.threadName));
    t.detectorState = created;
    return created;
  }

  void lockCall(ThreadState t, int site, boolean tries) {
    ScheduleThread thread = thread(t);
    thread.lockSite = site;
    thread.tries = tries;
  }

  void unobserved(ThreadState t, int effect) {
    ScheduleThread thread = thread(t);
    if (effect == Unobserved.LOGGING_STARTS || effect == Unobserved.LOGGING_ENDS) {
      thread.logs = effect == Unobserved.LOGGING_STARTS;
    } else if (predictor != null && thread.timeline != null && !t.isAlone()) {
      predictor.runUnobserved(thread.timeline, effect);
    }
  }

  private static boolean isLock(EdgeKind kind) {
    return kind == EdgeKind.EXCLUSIVE_LOCK || kind == EdgeKind.SHARED_LOCK;
  }

  /** Returns true if acquiring a volatile variable is known to leave the hard order unchanged. */
  @ForceInline
  static boolean isRepeatedAcquire(ThreadState t, SyncObject variable) {
    ScheduleSync state = ScheduleSync.find(variable);
    return state == null
        || (t.detectorState instanceof ScheduleThread thread && thread.hardOrder.hasSeen(state));
  }

  /** Returns true if releasing a volatile variable is known to leave the hard order unchanged. */
  @ForceInline
  static boolean isRepeatedRelease(ThreadState t, SyncObject variable) {
    ScheduleSync state = ScheduleSync.find(variable);
    return state != null
        && t.detectorState instanceof ScheduleThread thread
        && thread.hardOrder.hasPublished(state);
  }

  void acquire(ThreadState t, SyncObject sync, EdgeKind kind) {
    if (isLock(kind)) {
      acquireLock(t, sync, kind == EdgeKind.SHARED_LOCK);
      return;
    }
    ScheduleSync state = ScheduleSync.find(sync);
    if (state == null) {
      if (predictor != null && sync.clock != null && kind != EdgeKind.SIGNAL) {
        unobserved(
            t, Unobserved.INSPECTS_THREADS); // the runtime has made this edge up for a lost one
      }
      return;
    }
    ScheduleThread thread = thread(t);
    if (!(thread.logs && kind == EdgeKind.VOLATILE)) { // a witness still respects a logger's edges
      thread.hardOrder.acquire(state);
    }
    if (predictor != null && thread.timeline != null && state.dependencies != null) {
      predictor.receive(thread.timeline, state.dependencies);
      LockHistory lock = state.history;
      if (lock != null) {
        predictor.receiveReleases(thread.timeline, lock);
      }
    }
  }

  private void acquireLock(ThreadState t, SyncObject sync, boolean shared) {
    ScheduleThread thread = thread(t);
    ScheduleSync state = ScheduleSync.of(sync, predictor != null);
    int site = t.locks.siteOf(sync);
    boolean blocks = true;
    if (site == 0 && !sync.monitor) {
      site = thread.lockSite;
      blocks = site == 0 ? !announced : !thread.tries;
    }
    Timeline timeline = thread.timeline;
    Point request = (predictor != null && timeline != null) ? predictor.request(timeline) : null;
    if (predictor != null && timeline != null) {
      predictor.acquire(timeline, state.history(sync), shared, site);
      if (isInsideJdk(site)) {
        predictor.runUnobserved(timeline, Unobserved.COMMUNICATES);
      }
    }
    if (graph != null) {
      LockNode node = state.node(sync);
      try {
        if (blocks && thread.locks.holdsAny()) {
          graph.request(t, thread.locks, node, shared, site, request, deadlocks);
        }
      } finally {
        thread.locks.add(node, shared, site);
      }
    }
  }

  /** A lock of the JDK has no site, or that of the program's call into the JDK. */
  private boolean isInsideJdk(int number) {
    Site site = sites.site(number);
    return site == null || isCall(site);
  }

  static boolean isCall(Site site) {
    return site.operation() != null || AccessShape.has(site.shape(), AccessShape.BY_CALL);
  }

  void release(ThreadState t, SyncObject sync, EdgeKind kind) {
    ScheduleThread thread = thread(t);
    if (!isLock(kind)) {
      if (predictor != null || thread.hardOrder.hasNews()) {
        send(thread, ScheduleSync.of(sync, predictor != null));
      }
      return;
    }
    boolean shared = kind == EdgeKind.SHARED_LOCK;
    thread.locks.remove(sync, shared);
    if (predictor != null && thread.timeline != null) {
      predictor.release(thread.timeline, ScheduleSync.of(sync, true).history(sync), shared);
    }
  }

  void releaseAhead(ThreadState t, SyncObject sync) {
    ScheduleThread thread = thread(t);
    if (predictor != null) {
      ScheduleSync state = ScheduleSync.of(sync, true);
      send(thread, state);
      thread.hardOrder.releaseAhead(state);
    }
  }

  private void send(ScheduleThread thread, ScheduleSync state) {
    thread.hardOrder.release(state);
    if (predictor != null && thread.timeline != null && state.dependencies != null) {
      predictor.send(thread.timeline, state.dependencies);
    }
  }

  void fork(ThreadState parent, ThreadState child) {
    SyncObject start = new SyncObject();
    release(parent, start, EdgeKind.EDGE);
    acquire(child, start, EdgeKind.EDGE);
  }

  /** Appends the counters of the analyses to a detector's. */
  String[] statistics(String[] first) {
    Counters pairs = new Counters(first);
    if (graph != null) {
      pairs.add("lock dependencies", graph.dependencies());
      pairs.add("lock-order edges dropped", graph.droppedEdges());
      pairs.add("cycle searches cut short", graph.incompleteSearches());
    }
    if (predictor != null) {
      pairs.add("accesses dropped from prediction", predictor.droppedAccesses());
      pairs.add("critical sections dropped from prediction", predictor.droppedSections());
      pairs.add("witness searches cut short", predictor.abandonedSearches());
    }
    return pairs.toArray();
  }

  /** Returns one sentence for each analysis that has dropped history. */
  public List<String> losses() {
    List<String> sentences = new ArrayList<>();
    if (predictor != null
        && predictor.droppedAccesses() + predictor.droppedSections() + predictor.abandonedSearches()
            > 0) {
      sentences.add(
          "prediction dropped history to bound its cost (older accesses: "
              + predictor.droppedAccesses()
              + ", older critical sections: "
              + predictor.droppedSections()
              + ", searches cut short: "
              + predictor.abandonedSearches()
              + "). Races between distant events may be missing or only suspected.");
    }
    if (graph != null && graph.droppedEdges() + graph.incompleteSearches() > 0) {
      sentences.add(
          "deadlock detection dropped history to bound its cost (lock-order edges: "
              + graph.droppedEdges()
              + ", searches for cycles of three or more threads: "
              + graph.incompleteSearches()
              + "). Possible deadlocks may be missing.");
    }
    return sentences;
  }
}
