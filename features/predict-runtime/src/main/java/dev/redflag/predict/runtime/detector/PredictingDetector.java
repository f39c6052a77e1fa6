package dev.redflag.predict.runtime.detector;

import dev.redflag.predict.runtime.race.AccessKind;
import dev.redflag.predict.runtime.race.PastAccess;
import dev.redflag.predict.runtime.race.Prediction;
import dev.redflag.predict.runtime.race.Predictor;
import dev.redflag.predict.runtime.race.Timeline;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.FastPath;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.detector.Loggers;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ShadowRoom;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports the happens-before races of a run, and also the accesses that only locks ordered. It
 * needs every access, and must be notified of all unobserved code.
 *
 * <p>The shadow of a variable is its immutable history, which an access replaces by
 * compare-and-set.
 */
@NullMarked
public final class PredictingDetector extends HappensBeforeDetector implements FastPath {
  private final ScheduleTracker tracker;
  private final Predictor predictor;
  private final boolean reportsPredictions;
  private final boolean exactOrder;

  /**
   * Creates the detector.
   *
   * @param tracker must have a predictor
   * @param reportsPredictions false if the predictor is only needed to prove deadlocks
   * @param exactOrder whether racing accesses arrive in the order in which they took effect, which
   *     the hooks of a JVM cannot promise
   */
  public PredictingDetector(
      ScheduleTracker tracker, boolean reportsPredictions, boolean exactOrder) {
    Predictor ofTracker = tracker.predictor();
    if (ofTracker == null) {
      throw new IllegalArgumentException("the tracker has no predictor");
    }
    this.tracker = tracker;
    this.predictor = ofTracker;
    this.reportsPredictions = reportsPredictions;
    this.exactOrder = exactOrder;
  }

  @Override
  public String name() {
    return "syncp";
  }

  @Override
  public boolean has(Capability c) {
    return c == Capability.SIGNALS
        || c == Capability.SEPARATE_ATOMICS
        || c == Capability.VOLATILE_CHECKS
        || super.has(c);
  }

  private static @Nullable PastAccess historyAt(Object base, long slot) {
    return (PastAccess) Memory.U.getReferenceAcquire(base, Slot.writeOffset(slot));
  }

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    return !t.holdsBack(base, slot, side, site) && access(t, base, slot, AccessKind.READ, site);
  }

  @Override
  public boolean readAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    HeldReads held = t.heldReads;
    boolean deferred = held != null && held.holdAtomic(base, slot, side, site);
    return !deferred && access(t, base, slot, AccessKind.ATOMIC_READ, site);
  }

  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return checkDeferred(t, historyAt(base, slot), AccessKind.READ);
  }

  @Override
  public boolean checkAtomicRead(
      ThreadState t, Object base, long slot, Object side, int site, HeldReads held) {
    return checkDeferred(t, historyAt(base, slot), AccessKind.ATOMIC_READ) && held.isStillValid();
  }

  private boolean checkDeferred(ThreadState t, @Nullable PastAccess history, AccessKind kind) {
    predictor.readFrom(tracker.thread(t).timeline(), history);
    PastAccess unordered = history == null ? null : history.findUnordered(t, kind);
    return unordered != null && t.prior.set(unordered.word, true);
  }

  @Override
  public boolean writeAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return access(t, base, slot, AccessKind.ATOMIC_WRITE, site);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    return access(t, base, slot, AccessKind.WRITE, site);
  }

  @Override
  @ForceInline
  public boolean isRedundantField(ThreadState t, Object target, long slot, boolean write) {
    PastAccess history = historyAt(target, slot);
    return history != null
        && t.detectorState instanceof ScheduleThread thread
        && history.covers(thread.timeline(), t.epoch, write ? AccessKind.WRITE : AccessKind.READ);
  }

  @Override
  @ForceInline
  public boolean tryRecordOwnField(
      ThreadState t, Object target, long slot, int site, boolean write) {
    return t.detectorState instanceof ScheduleThread thread
        && PastAccess.isOwnedBy(historyAt(target, slot), thread.timeline())
        && tryRepeat(t, thread, target, slot, site, write);
  }

  @Override
  @ForceInline
  public boolean tryRecordOwnElement(
      ThreadState t, TableShadow shadow, int index, int site, boolean write) {
    if (!(t.detectorState instanceof ScheduleThread thread)
        || !(shadow.state(index) instanceof PastAccess history)) {
      return false;
    }
    return history.covers(thread.timeline(), t.epoch, write ? AccessKind.WRITE : AccessKind.READ)
        || tryRepeat(t, thread, shadow.base(index), TableShadow.slot(index), site, write);
  }

  /** Records an access whose result the thread has cached, unless its stack trace is wanted. */
  @ForceInline
  private static boolean tryRepeat(
      ThreadState t, ScheduleThread thread, Object base, long slot, int site, boolean write) {
    PastAccess before = historyAt(base, slot);
    PastAccess after = findCached(t, thread, before, site, write);
    if (after == null || !Stacks.trySkip(t, site)) {
      return false;
    }
    return Memory.U.compareAndSetReference(base, Slot.writeOffset(slot), before, after);
  }

  @ForceInline
  private static @Nullable PastAccess findCached(
      ThreadState t, ScheduleThread thread, @Nullable PastAccess before, int site, boolean write) {
    AccessKind kind = write ? AccessKind.WRITE : AccessKind.READ;
    PastAccess relevant = PastAccess.relevantTo(before, thread.timeline(), kind);
    return t.heldReads != null
        ? null
        : thread.transitions().find(thread.timeline(), relevant, kind, Epoch.at(t.epoch, site));
  }

  /** Records elements for as long as the thread has cached the results. */
  @Override
  public int run(ThreadState t, TableShadow shadow, int from, int to, int site, boolean write) {
    if (t.isAlone()) {
      return to;
    }
    ScheduleThread thread = tracker.thread(t);
    AccessKind kind = write ? AccessKind.WRITE : AccessKind.READ;
    PastAccess before = null;
    PastAccess after = null;
    int next = from;
    for (; next < to && shadow.hasRoom(next); next++) {
      Object base = shadow.base(next);
      long slot = TableShadow.slot(next);
      PastAccess history = historyAt(base, slot);
      if (after == null || history != before) {
        before = history;
        boolean isCovered = history != null && history.covers(thread.timeline(), t.epoch, kind);
        after = isCovered ? history : findCached(t, thread, history, site, write);
      }
      if (after == null
          || (after != before
              && !Memory.U.compareAndSetReference(base, Slot.writeOffset(slot), before, after))) {
        break;
      }
    }
    return next;
  }

  /** Returns whether the access races in this schedule or may race in another. */
  private boolean access(ThreadState t, Object base, long slot, AccessKind kind, int site) {
    if (t.isAlone()) {
      return false; // every other thread will depend on this access through its start
    }
    ScheduleThread thread = tracker.thread(t);
    PastAccess history = historyAt(base, slot);
    return (history == null || !history.covers(thread.timeline(), t.epoch, kind))
        && record(t, thread, base, slot, kind, site);
  }

  @DontInline
  private boolean record(
      ThreadState t, ScheduleThread thread, Object base, long slot, AccessKind kind, int site) {
    long word = Epoch.at(t.epoch, site);
    boolean races = false;
    try {
      PastAccess before;
      PastAccess after;
      do {
        before = historyAt(base, slot);
        PastAccess relevant =
            predictor.isExact() ? before : PastAccess.relevantTo(before, thread.timeline(), kind);
        after = thread.transitions().find(thread.timeline(), relevant, kind, word);
        if (after == null) {
          races |= check(t, thread.timeline(), relevant, kind, site);
          after = extend(t, thread, relevant, kind, word, !races);
        }
      } while (!Memory.U.compareAndSetReference(base, Slot.writeOffset(slot), before, after));
    } catch (RuntimeException | Error e) {
      predictor.distrust();
      throw e;
    }
    Stacks.remember(t, site);
    return races;
  }

  /** Returns whether an access races with a history, and describes the race in {@code t.prior}. */
  @DontInline
  private boolean check(
      ThreadState t, Timeline timeline, @Nullable PastAccess history, AccessKind kind, int site) {
    if (ShadowRoom.isNoted()) {
      predictor.distrust(); // some accesses had no shadow
    }
    Prediction found = predictor.findRace(timeline, history, kind, site, t);
    PastAccess unordered = history == null ? null : history.findUnordered(t, kind);
    if (history != null
        && kind.write
        && !exactOrder
        && history.findUnordered(t, AccessKind.WRITE) != null) {
      predictor.blurOrder(timeline, history, t); // also between atomic accesses, which do not race
    }
    if (unordered != null) {
      return t.prior.set(unordered.word, unordered.kind.write);
    }
    return found != null
        && reportsPredictions
        && !isNoise(found)
        && t.prior.predict(found.word(), found.write(), found.witness());
  }

  @DontInline
  private PastAccess extend(
      ThreadState t,
      ScheduleThread thread,
      @Nullable PastAccess history,
      AccessKind kind,
      long word,
      boolean raceFree) {
    Site place = kind == AccessKind.WRITE ? tracker.sites().site(Epoch.site(word)) : null;
    // A JDK method or an atomic update may read too.
    boolean reads = place == null || ScheduleTracker.isCall(place);
    t.epochUsed = true;
    PastAccess extended = predictor.record(thread.timeline(), history, reads, kind, word, t);
    if (raceFree) {
      thread.transitions().put(history, extended);
    }
    return extended;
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
