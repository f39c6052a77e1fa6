package dev.redflag.detectors.multirace;

import dev.redflag.detectors.multirace.MultiRaceVarState.State;
import dev.redflag.detectors.state.SharableState;
import dev.redflag.detectors.state.Transitions;
import dev.redflag.detectors.state.VarState;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.detector.AllocationListener;
import dev.redflag.runtime.detector.Capability;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.race.Accuracy;
import dev.redflag.runtime.race.Stacks;
import dev.redflag.runtime.shadow.Slot;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.ThreadState;
import java.util.List;

/**
 * MultiRace (Pozniansky and Schuster): DJIT+ and a refined LockSet at once. Of the accesses to a
 * location only the first read and the first write in each time frame of a thread are looked at.
 * LockSet finds what no lock protects; DJIT+'s history, always kept, is checked only where
 * LockSet's candidate set is empty, and tells which of it raced.
 *
 * <p>A race that happens-before proves is reported as proved. A violation of the locking discipline
 * that happens-before orders is reported as suspected, the lower the more synchronization lies
 * between.
 *
 * <p>Misses what races while a location is thought to be initialized, or thought to be cleaned by a
 * barrier, unless the setting {@code all} is given.
 */
public final class MultiRaceDetector extends RepeatedAccesses implements Transitions.Rule {
  /** The level of a violation between whose accesses no time frame lies. */
  private static final int ORDERED = 1;

  /** Level of all that is found while checking is suspended. */
  private static final int SUSPENDED = 1000;

  private final MultiRaceSettings settings;

  private final UnitChoice choice;

  /** How accesses are checked where neither thread nor object say otherwise. */
  private volatile Mode mode = Mode.ON;

  private final MultiRaceCounts counters = new MultiRaceCounts();

  public MultiRaceDetector() {
    this(Granularity.FINEST);
  }

  public MultiRaceDetector(Granularity granularity) {
    this(granularity, MultiRaceSettings.of(new String[0]));
  }

  public MultiRaceDetector(MultiRaceSettings settings) {
    this(settings.granularityOf("", 0), settings);
  }

  private MultiRaceDetector(Granularity granularity, MultiRaceSettings settings) {
    this(new UnitChoice(granularity, settings), settings);
  }

  private MultiRaceDetector(UnitChoice choice, MultiRaceSettings settings) {
    super(choice.isFinest());
    this.settings = settings;
    this.choice = choice;
  }

  /** Returns the allocation sites that the settings name. The index of each is its bit. */
  public List<AllocationSelector> allocationSelectors() {
    return settings.allocationSelectors();
  }

  /** Returns the receiver of allocations, or null if every unit is one location. */
  public AllocationListener allocationListener() {
    return finest ? null : choice;
  }

  @Override
  public boolean has(Capability c) {
    return c == Capability.WHOLE_ARRAYS ? settings.keepsArraysWhole() : super.has(c);
  }

  @Override
  public String name() {
    return "multirace";
  }

  @Override
  public ShadowLayout layout() {
    return finest ? ShadowLayout.REFERENCE : ShadowLayout.OBJECT;
  }

  // ---- modes -----------------------------------------------------------------------------------

  /** Sets how accesses of all threads are checked. */
  public void everywhere(Mode to) {
    onMode(to);
    mode = to == null ? Mode.ON : to;
  }

  /**
   * Sets how accesses by a thread are checked, or removes its setting if null; called by that
   * thread.
   */
  public void inThread(ThreadState t, Mode to) {
    onMode(to);
    MultiRaceThread.of(t).mode = to;
  }

  /** Sets how accesses by a thread to an object or array are checked; called by that thread. */
  public void ofObject(ThreadState t, Object object, Mode to) {
    onMode(to);
    MultiRaceThread me = MultiRaceThread.of(t);
    if (me.objectModes == null) {
      me.objectModes = new ObjectModes();
    }
    me.objectModes.set(object, to);
  }

  /** The narrowest mode that is set: of the object, of the thread, of all. */
  private Mode mode(MultiRaceThread me, Object side) {
    Mode own = me.objectModes == null ? null : me.objectModes.of(side);
    return own != null ? own : me.mode != null ? me.mode : mode;
  }

  // ---- barriers --------------------------------------------------------------------------------

  @Override
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {
    super.release(t, object, kind);
    if (kind == EdgeKind.BARRIER) {
      MultiRaceThread me = MultiRaceThread.of(t);
      boolean locked = t.writing == object;
      if (!locked) {
        object.lock();
      }
      try {
        if (object.detectorState == null) {
          object.detectorState = new BarrierMeeting(object);
        }
        me.at = (BarrierMeeting) object.detectorState;
        me.at.arrive(me);
      } finally {
        if (!locked) {
          object.unlock();
        }
      }
    }
  }

  @Override
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {
    super.acquire(t, object, kind);
    if (kind != EdgeKind.BARRIER) {
      return;
    }
    MultiRaceThread me = MultiRaceThread.of(t);
    if (me.at != null && me.at.barrier == object) {
      boolean locked = t.writing == object;
      if (!locked) {
        object.lock();
      }
      try {
        if (object.detectorState == me.at) { // the first to pass: the next to arrive meets others
          object.detectorState = null;
        }
      } finally {
        if (!locked) {
          object.unlock();
        }
      }
      me.passed(me.at);
      me.at = null;
    }
  }

  @Override
  public void end(ThreadState t, SyncObject ended) {
    super.end(t, ended);
    MultiRaceThread me = MultiRaceThread.of(t);
    me.transitions = new Transitions();
    me.hasEnded = true;
  }

  // ---- accesses --------------------------------------------------------------------------------

  @Override
  public boolean read(ThreadState t, Object base, long slot, Object side, int site) {
    return check(t, base, slot, side, site, false);
  }

  @Override
  public boolean write(ThreadState t, Object base, long slot, Object side, int site) {
    return check(t, base, slot, side, site, true);
  }

  private boolean check(
      ThreadState t, Object base, long slot, Object side, int site, boolean write) {
    MultiRaceThread me = MultiRaceThread.of(t);
    Mode how = mode(me, side);
    if (how == Mode.DISABLED) {
      return false;
    }
    MultiRaceUnits units = finest ? null : choice.unitsOf(side, site);
    MultiRaceVarState v =
        finest ? (MultiRaceVarState) VarState.find(base, slot) : units.unitOf(Slot.ordinal(slot));
    boolean race = false;
    if (v == null || how != Mode.ON || me.suspendedEpoch == t.epoch || !v.covers(t, write)) {
      race =
          finest
              ? me.transitions.access(this, t, base, slot, site, write)
              : accessUnit(t, v, site, write);
    }
    if (how == Mode.SUSPENDED) {
      me.suspendedEpoch = t.epoch;
      if (race) {
        t.prior.level = SUSPENDED;
        t.prior.accuracy = "found where checking is suspended";
      }
    }
    if (units != null) {
      cache(t, units, base, slot, side, write);
    }
    if (race && units != null && v.coarse) {
      advise(t, units.splittingSetting(side));
    }
    return race;
  }

  /** Says that the accesses of a warning may be to different variables, and how to find out. */
  private static void advise(ThreadState t, String setting) {
    if (!Accuracy.isCoarse(t.prior.accuracy)) {
      t.prior.accuracy += ", and " + Accuracy.OTHER_PARTS;
    }
    if (setting != null) {
      t.prior.accuracy += "; to split the unit, append :" + setting + " to the detector";
    }
  }

  /** Looks at the writes before, where LockSet's candidate set is empty; remembers nothing. */
  @Override
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    if (mode(MultiRaceThread.of(t), side) == Mode.DISABLED) {
      return false;
    }
    MultiRaceVarState v = location(base, slot, side, site);
    v.lock();
    try {
      return (v.isEmpty() || settings.reportsAll()) && djit(t, v, false);
    } finally {
      v.unlock();
    }
  }

  private MultiRaceVarState location(Object base, long slot, Object side, int site) {
    return finest
        ? (VarState.find(base, slot) instanceof MultiRaceVarState v ? v : new MultiRaceVarState())
        : choice.unitsOf(side, site).unitOf(Slot.ordinal(slot));
  }

  private boolean accessUnit(ThreadState t, MultiRaceVarState unit, int site, boolean write) {
    boolean race = Transitions.applyInPlace(this, t, unit, site, write);
    Stacks.remember(t, site);
    return race;
  }

  @Override
  public SharableState createState() {
    return new MultiRaceVarState();
  }

  /** The first read or first write of a location in a time frame, or any while suspended. */
  @Override
  public boolean apply(ThreadState t, SharableState state, int site, boolean write) {
    MultiRaceThread me = MultiRaceThread.of(t);
    MultiRaceVarState v = (MultiRaceVarState) state;
    counters.increment(t, MultiRaceCounts.CHECKED);
    // The thread has passed no barrier since a read in its present time frame.
    if (me.arrivals > 0 && !(write && v.covers(t, false)) && me.cleans(v)) {
      v.clearTouches(me);
      clean(t, v);
    }
    boolean violation = step(t, me, v, write);
    boolean race = false;
    if (v.isEmpty() || settings.reportsAll()) {
      counters.increment(t, MultiRaceCounts.HISTORY_CHECKED);
      race = v.hasOthersThan(me) && (djit(t, v, write) || (violation && suspect(t, v, write)));
    }
    v.record(t, me, site, write);
    return race;
  }

  private void clean(ThreadState t, MultiRaceVarState v) {

    if (v.state != State.VIRGIN) {
      v.state = State.CLEAN;
      v.owner = null;
      v.resetCandidates();
      counters.increment(t, MultiRaceCounts.CLEANED);
    }
  }

  /** One step of the LockSet machine, figure 6; returns whether it warns. */
  private boolean step(ThreadState t, MultiRaceThread me, MultiRaceVarState v, boolean write) {
    switch (v.state) {
      case VIRGIN:
        if (write) {
          v.state = State.INITIALIZING;
          v.owner = me;
        }
        return false;
      case INITIALIZING:
        return v.owner != me && share(t, v, write);
      case CLEAN:
        v.state = State.EXCLUSIVE;
        v.owner = me;
        refine(t, v, write);
        return false;
      case EXCLUSIVE:
        if (v.owner != me) {
          return share(t, v, write);
        }
        refine(t, v, write);
        return false;
      case SHARED:
        return share(t, v, write);
      case EMPTY:
        return false;
    }
    throw new AssertionError(v.state);
  }

  /** An access by one of several threads. */
  private boolean share(ThreadState t, MultiRaceVarState v, boolean write) {
    v.owner = null;
    refine(t, v, write);
    v.state = v.isEmpty() ? State.EMPTY : State.SHARED;
    return v.state == State.EMPTY;
  }

  private void refine(ThreadState t, MultiRaceVarState v, boolean write) {
    counters.increment(t, MultiRaceCounts.REFINED);
    v.refine(t, write);
  }

  /** DJIT+: whether a conflicting access is not ordered before this one. */
  private boolean djit(ThreadState t, MultiRaceVarState v, boolean write) {
    long other = v.writes().unordered(t);
    boolean otherWrites = other != 0;
    if (other == 0 && write) {
      other = v.reads().unordered(t);
    }
    if (other == 0) {
      return false;
    }
    t.prior.set(other, otherWrites);
    if (v.coarse) {
      t.prior.suspect(other, otherWrites, 0, "unordered, but " + Accuracy.OTHER_PARTS);
    }
    return true;
  }

  /** A violation that happens-before orders: graded by the time frames between. */
  private boolean suspect(ThreadState t, MultiRaceVarState v, boolean write) {
    long other = v.writes().latest(t);
    boolean otherWrites = other != 0;
    long read = v.reads().latest(t);
    if (read != 0 && (other == 0 || write && framesSince(t, read) < framesSince(t, other))) {
      other = read;
      otherWrites = false;
    }
    if (other == 0) {
      return false; // no other thread has come since the history was begun
    }
    int frames = framesSince(t, other);
    String accuracy =
        new StringBuilder("no lock protects all accesses; ordered in this run, ")
            .append(frames)
            .append(frames == 1 ? " time frame" : " time frames")
            .append(" between")
            .toString();
    return t.prior.suspect(other, otherWrites, ORDERED + Math.min(frames, SUSPENDED / 2), accuracy);
  }

  /** Time frames of the other thread that this one has heard of the end of, since an access. */
  private static int framesSince(ThreadState t, long word) {
    return t.clock.get(Epoch.thread(word)) - Epoch.clock(word) + 1;
  }

  @Override
  public String[] statistics() {
    return new Counters()
        .add("first accesses in a time frame", counters.sum(MultiRaceCounts.CHECKED))
        .add("candidate sets refined", counters.sum(MultiRaceCounts.REFINED))
        .add("locations cleaned by barriers", counters.sum(MultiRaceCounts.CLEANED))
        .add("histories checked", counters.sum(MultiRaceCounts.HISTORY_CHECKED))
        .toArray();
  }
}
