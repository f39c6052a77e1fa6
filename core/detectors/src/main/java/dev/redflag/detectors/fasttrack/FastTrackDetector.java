package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.RuntimeConfig;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.FastPath;
import dev.redflag.runtime.detector.HappensBeforeDetector;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.hot.Permits;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.fast.SharedSites;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.ElementRuns;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.site.ExcusedSites;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * FastTrack (Flanagan and Freund, PLDI 2009). It is precise: it reports a variable if and only if
 * the run has a race on it, within the limit of {@link HotSites}.
 *
 * <p>The algorithm is in {@link FastTrackRules}. This class sends each access to the cheapest path
 * that can handle it:
 *
 * <ol>
 *   <li>The same-epoch rules, inlined into the program. They load the words plainly, because a word
 *       of the thread's own epoch was written by the thread itself.
 *   <li>The exclusive rules of {@link LockFreeRules}, for the first access of an epoch.
 *   <li>The slow path: {@link RangedAccesses} detaches an array element from its range, and {@link
 *       SingleAccesses} applies the rules. Its parts are compiled separately, because HotSpot would
 *       otherwise compile each several times while the program's code waits.
 * </ol>
 *
 * <p>Atomic accesses have no shadow words and are kept by {@link FastTrackAtomics}. The same-epoch
 * rules can ignore them, because a later atomic access was checked against the word. The same holds
 * for {@link ExcusedAccesses}.
 */
@NullMarked
public class FastTrackDetector extends HappensBeforeDetector implements FastPath {
  /**
   * A read word that happens before everything. It keeps a lone thread from skipping a field whose
   * only history is atomic.
   */
  private static final long HAS_ATOMIC_HISTORY = 1L << Epoch.SITE_SHIFT;

  /** A separate class, because the detector is created before the settings are installed. */
  private static final class Settings {
    static final boolean FAST_MODE = RuntimeConfig.get().retireAfter() > 0;
  }

  /** Returns the thread's rule counters, or null if rules are not counted. */
  @Nullable FastTrackCounts counts(ThreadState t) {
    return null;
  }

  @Override
  public boolean has(Capability c) {
    return c == Capability.EPOCH_WORDS
        || c == Capability.LONE_THREAD
        || c == Capability.LATE_FINALS
        || c == Capability.SEPARATE_ATOMICS
        || c == Capability.VOLATILE_CHECKS
        || super.has(c);
  }

  @Override
  public String name() {
    return "fasttrack";
  }

  @Override
  public ShadowLayout layout() {
    return ShadowLayout.WORDS;
  }

  @Override
  @ForceInline
  public boolean isRedundantRead(ThreadState t, long written, long read) {
    return FastTrackRules.isSameEpochRead(t, written, read);
  }

  @Override
  @ForceInline
  public boolean isRedundantWrite(ThreadState t, long written) {
    return FastTrackRules.isSameEpochWrite(t, written);
  }

  @Override
  @ForceInline
  public boolean isRedundantAccess(ThreadState t, TableShadow shadow, int location, boolean write) {
    return write
        ? isRedundantWrite(t, shadow, location)
        : isRedundantRead(t, shadow, location) || Permits.hasRead(t, shadow, location);
  }

  @Override
  @ForceInline
  public boolean tryRecordOwnField(
      ThreadState t, Object target, long slot, int site, boolean write) {
    boolean isHot = HotSites.use(site);
    return (isHot || (counts(t) == null && !ExcusedSites.contains(site)))
        && OwnerAccesses.tryRecordField(t, target, slot, site, write, isHot);
  }

  @Override
  @ForceInline
  public boolean tryRecordUnsharedWrite(ThreadState t, Object target, long slot, int site) {
    return (getClass() == FastTrackDetector.class && !ExcusedSites.contains(site))
        ? OwnerAccesses.tryRecordUnshared(t, target, slot, site)
        : tryRecordOwnField(t, target, slot, site, true);
  }

  @Override
  @ForceInline
  public boolean hasOnlyWords(Object target, int site) {
    return !FastTrackAtomics.mayExist(target, site);
  }

  @Override
  @ForceInline
  public boolean tryRecordOwnElement(
      ThreadState t, TableShadow shadow, int index, int site, boolean write) {

    boolean isHot = HotSites.isHot(site);
    return (isHot || (counts(t) == null && !ExcusedSites.contains(site)))
        && OwnerAccesses.tryRecordElement(t, shadow, index, site, write, isHot);
  }

  @Override
  public int recordStrided(
      ThreadState t, TableShadow shadow, int from, int to, int stride, int site, boolean write) {
    int permitted = Permits.record(t, shadow, from, to, stride, site, write);
    return permitted > from || counts(t) != null || ExcusedSites.contains(site)
        ? permitted
        : StridedAccesses.record(t, shadow, from, to, stride, site, write);
  }

  @Override
  public void end(ThreadState t, SyncObject ended) {
    SecondLooks.onEnd(t);
    HotSites.onThreadEnd(t);
    super.end(t, ended);
  }

  @Override
  @ForceInline
  public boolean isRedundantAcquire(ThreadState t, SyncObject variable) {
    return !variable.isLocked() && t.covers(variable.clock) && ignoresAcquire(t, variable);
  }

  @Override
  @ForceInline
  public boolean isRedundantRelease(ThreadState t, SyncObject variable) {
    return t.hasPublished(variable.clock) && !variable.retractable && ignoresRelease(t, variable);
  }

  /**
   * Returns whether an acquire that leaves the vector clock unchanged can be skipped. By default, a
   * subclass gets every event.
   */
  @ForceInline
  protected boolean ignoresAcquire(ThreadState t, SyncObject variable) {
    return getClass() == FastTrackDetector.class;
  }

  /** Returns whether a release that publishes no new vector clock can be skipped. */
  @ForceInline
  protected boolean ignoresRelease(ThreadState t, SyncObject variable) {
    return getClass() == FastTrackDetector.class;
  }

  @Override
  @ForceInline
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    long w = Memory.U.getLong(base, Slot.writeOffset(slot));
    long r = Memory.U.getLong(base, Slot.readOffset(slot));
    return !isRedundantRead(t, w, r) && firstAccess(t, base, slot, side, site, w, r, false);
  }

  @Override
  @ForceInline
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    long w = Memory.U.getLong(base, Slot.writeOffset(slot));
    return !isRedundantWrite(t, w)
        && firstAccess(
            t, base, slot, side, site, w, Memory.U.getLong(base, Slot.readOffset(slot)), true);
  }

  /** Checks and records an access, and plans a second look if it takes a field over. */
  @ForceInline
  @SuppressWarnings("ReferenceEquality")
  private boolean firstAccess(
      ThreadState t, Object base, long slot, Object side, int site, long w, long r, boolean write) {
    boolean race =
        write
            ? firstWrite(t, base, slot, side, site, w, r)
            : firstRead(t, base, slot, side, site, w, r);
    if (!race && base == side && t.heldReads == null && !ExcusedSites.contains(site)) {
      SecondLooks.add(t, base, slot, site, write, w, r);
    }
    return race;
  }

  private boolean firstRead(
      ThreadState t, Object base, long slot, Object side, int site, long w, long r) {
    if (Settings.FAST_MODE) {
      SharedSites.noteRead(t, site, w);
    }
    int ranges = RangedAccesses.state(base, side, slot);
    if (t.heldReads == null
        && !ExcusedSites.contains(site)
        && LockFreeRules.isOrdered(t, w, r)
        && !ElementRuns.isOpen(ranges)) {
      boolean recorded = LockFreeRules.tryReadExclusive(t, base, slot, site, w, r);
      if (recorded && RangedAccesses.state(base, side, slot) == ranges) {
        return finish(t, false, slot, side, site, false);
      }
    }
    return readSlow(t, base, slot, side, site);
  }

  private boolean firstWrite(
      ThreadState t, Object base, long slot, Object side, int site, long w, long r) {
    if (Settings.FAST_MODE) {
      SharedSites.noteWrite(t, site, w, r);
    }
    int ranges = RangedAccesses.state(base, side, slot);
    if (!ExcusedSites.contains(site)
        && LockFreeRules.isOrdered(t, w, r)
        && !ElementRuns.isOpen(ranges)) {
      boolean recorded = LockFreeRules.tryWriteExclusive(t, base, slot, site, w, r);
      if (recorded && RangedAccesses.state(base, side, slot) == ranges) {
        return finish(t, false, slot, side, site, true);
      }
    }
    return writeSlow(t, base, slot, side, site);
  }

  @DontInline
  final boolean readSlow(ThreadState t, Object base, long slot, Object side, int site) {
    HeldReads held = t.heldReads;
    if (held != null && held.hold(base, slot, side, site)) {
      return false; // an optimistic read, checked when its stamp is validated
    }
    if (ExcusedAccesses.includes(site, slot)) {
      return accessExcused(t, base, slot, side, site, false, false);
    }
    boolean race = RangedAccesses.access(t, base, slot, side, site, false, counts(t));
    return finish(t, race, slot, side, site, false);
  }

  @DontInline
  final boolean writeSlow(ThreadState t, Object base, long slot, Object side, int site) {
    if (ExcusedAccesses.includes(site, slot)) {
      return accessExcused(t, base, slot, side, site, true, false);
    }
    boolean race = RangedAccesses.access(t, base, slot, side, site, true, counts(t));
    return finish(t, race, slot, side, site, true);
  }

  /** Checks a plain access that the words hold against the histories beside them. */
  private static boolean finish(
      ThreadState t, boolean hasRace, long slot, Object side, int site, boolean write) {
    return coolIfRacing(t, site, hasRace || FastTrackAtomics.raceWith(t, slot, side, site, write));
  }

  /** Checks an access that the words do not hold against the histories beside them. */
  private static boolean finishCheck(
      ThreadState t, Object base, long slot, Object side, int site, boolean write, boolean atomic) {
    boolean inWords = RangedAccesses.check(t, base, slot, side, site, write);
    boolean race = FastTrackAtomics.finishCheck(t, slot, side, site, write, atomic, inWords);
    return coolIfRacing(t, site, race);
  }

  /** Returns whether an access races, and then ends the rules for hot sites at both its sites. */
  private static boolean coolIfRacing(ThreadState t, int site, boolean race) {
    if (race) {
      HotSites.cool(site, t.prior.word);
    }
    return race;
  }

  @Override
  public int run(ThreadState t, TableShadow shadow, int from, int to, int site, boolean write) {
    return ExcusedSites.contains(site)
        ? from
        : RangedAccesses.accessRange(t, shadow, from, to, site, write);
  }

  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return finishCheck(t, base, slot, side, site, false, FastTrackAtomics.isAtomic(site));
  }

  @Override
  public boolean checkAtomicRead(
      ThreadState t, Object base, long slot, Object side, int site, HeldReads held) {
    return finishCheck(t, base, slot, side, site, false, true) && held.isStillValid();
  }

  @Override
  public boolean readAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    HeldReads held = t.heldReads;
    if (held != null && held.holdAtomic(base, slot, side, site)) {
      return false;
    }
    return accessAtomically(t, base, slot, side, site, false);
  }

  @Override
  public boolean writeAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return accessAtomically(t, base, slot, side, site, true);
  }

  private static boolean accessAtomically(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    if (ExcusedAccesses.includes(site, slot)) {
      return accessExcused(t, base, slot, side, site, write, true);
    } else if (!FastTrackAtomics.enter(t, slot, side, site, write)) {
      return false; // already recorded in this epoch; later plain accesses were checked against it
    }
    return checkBesideWords(t, base, slot, side, site, write, true);
  }

  private static boolean accessExcused(
      ThreadState t, Object base, long slot, Object side, int site, boolean write, boolean atomic) {
    if (!ExcusedAccesses.tryRecord(
        t, FastTrackAtomics.get(slot, side, site), site, write, atomic)) {
      return false;
    }
    return checkBesideWords(t, base, slot, side, site, write, atomic);
  }

  /** Checks an access that has just been recorded outside the shadow words. */
  private static boolean checkBesideWords(
      ThreadState t, Object base, long slot, Object side, int site, boolean write, boolean atomic) {
    boolean isField =
        !(side instanceof TableShadow table) || table.holds() == TableShadow.Holds.STATICS;
    if (isField && ShadowWords.readWord(base, slot) == Epoch.NONE) {
      ShadowWords.tryReplaceReadWord(base, slot, Epoch.NONE, HAS_ATOMIC_HISTORY);
    }
    if (Settings.FAST_MODE) {
      long w = Memory.U.getLong(base, Slot.writeOffset(slot));
      if (write) {
        SharedSites.noteWrite(t, site, w, Memory.U.getLong(base, Slot.readOffset(slot)));
      } else {
        SharedSites.noteRead(t, site, w);
      }
    }
    Stacks.remember(t, site);
    return finishCheck(t, base, slot, side, site, write, atomic);
  }
}
