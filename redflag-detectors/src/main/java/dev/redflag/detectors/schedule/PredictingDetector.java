package dev.redflag.detectors.schedule;

import dev.redflag.detectors.predict.Prediction;
import dev.redflag.detectors.predict.Predictor;
import dev.redflag.detectors.predict.Timeline;
import dev.redflag.detectors.predict.VariableHistory;
import dev.redflag.detectors.state.AccessHistory;
import dev.redflag.detectors.state.VarState;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Capabilities;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.detector.Loggers;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.NullMarked;

/**
 * Reports the happens-before races of a run as DJIT+ does, and also the accesses that only locks
 * ordered. It needs every access, and must be notified of all unobserved code.
 */
@NullMarked
public final class PredictingDetector extends HappensBeforeDetector {
  private final ScheduleTracker tracker;
  private final Predictor predictor;
  private final boolean reportsPredictions;

  private static final class Variable extends AccessHistory {
    final VariableHistory history = new VariableHistory();

    static Variable of(Object base, long slot) {
      VarState known = find(base, slot);
      return (Variable) (known != null ? known : install(base, slot, new Variable()));
    }
  }

  /**
   * Creates the detector.
   *
   * @param tracker must have a predictor
   * @param reportsPredictions false if the predictor is only needed to prove deadlocks
   */
  public PredictingDetector(ScheduleTracker tracker, boolean reportsPredictions) {
    Predictor ofTracker = tracker.predictor();
    if (ofTracker == null) {
      throw new IllegalArgumentException("the tracker has no predictor");
    }
    this.tracker = tracker;
    this.predictor = ofTracker;
    this.reportsPredictions = reportsPredictions;
  }

  @Override
  public String name() {
    return "syncp";
  }

  @Override
  public ShadowLayout layout() {
    return ShadowLayout.REFERENCE;
  }

  @Override
  public Capabilities capabilities() {
    return super.capabilities().withSignals(true);
  }

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    if (t.holdsBack(base, slot, side, site)) {
      return false;
    }
    Variable x = Variable.of(base, slot);
    return predict(t, x, false, site, !x.reads.has(t) && x.read(t, site));
  }

  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    Variable x = Variable.of(base, slot);
    Timeline timeline = tracker.thread(t).timeline;
    if (timeline != null) {
      x.lock();
      try {
        predictor.validatedRead(timeline, x.history);
      } finally {
        x.unlock();
      }
    }
    return x.checkRead(t);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    Variable x = Variable.of(base, slot);
    return predict(t, x, true, site, !x.writes.has(t) && x.write(t, site));
  }

  /** Returns whether the access races in this schedule or may race in another. */
  private boolean predict(ThreadState t, Variable x, boolean write, int site, boolean races) {
    Timeline timeline = tracker.thread(t).timeline;
    if (timeline == null) {
      return races;
    }
    if (ShadowRoom.isNoted()) {
      predictor.distrust(); // some accesses had no shadow
    }
    Site place = write ? tracker.sites().site(site) : null;
    boolean reads = place == null || ScheduleTracker.isCall(place); // a JDK method may do both
    Prediction found;
    x.lock();
    try {
      found = predictor.access(timeline, x.history, reads, write, Epoch.at(t.epoch, site), t);
    } catch (RuntimeException | Error e) {
      predictor.distrust();
      throw e;
    } finally {
      x.unlock();
    }
    if (races || found == null || !reportsPredictions || isNoise(found)) {
      return races;
    }
    return t.prior.predict(found.word(), found.write(), found.witness());
  }

  /**
   * Returns whether a suspicion is not worth reporting. Nearly every object that is handed over
   * under a lock would be suspected for its constructor, and a logger's state for the edges that
   * are ignored there.
   */
  private boolean isNoise(Prediction found) {
    Site site = tracker.sites().site(Epoch.site(found.word()));
    return found.witness().length == 0
        && site != null
        && (site.method().equals("<init>") || Loggers.contains(site.className()));
  }

  @Override
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {
    super.acquire(t, object, kind);
    try {
      tracker.acquire(t, object, kind);
    } catch (RuntimeException | Error e) {
      predictor.distrust();
      throw e;
    }
  }

  @Override
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {
    super.release(t, object, kind);
    try {
      tracker.release(t, object, kind);
    } catch (RuntimeException | Error e) {
      predictor.distrust();
      throw e;
    }
  }

  @Override
  public void releaseAhead(ThreadState t, SyncObject object) {
    super.releaseAhead(t, object);
    tracker.releaseAhead(t, object);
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
