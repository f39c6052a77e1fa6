package dev.redflag.production.runtime.datacollider;

import dev.redflag.production.runtime.sampling.ArmedSite;
import dev.redflag.production.runtime.sampling.Chance;
import dev.redflag.production.runtime.sampling.Clock;
import dev.redflag.production.runtime.sampling.ConflictExcuse;
import dev.redflag.production.runtime.sampling.HeldLocks;
import dev.redflag.production.runtime.sampling.PauseEngine;
import dev.redflag.production.runtime.sampling.Place;
import dev.redflag.production.runtime.sampling.RetiredSites;
import dev.redflag.production.runtime.sampling.Sandbox;
import dev.redflag.production.runtime.sampling.WaitBudget;
import dev.redflag.production.runtime.sampling.WaitingAccess;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.pause.ThreadMethods;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import jdk.internal.vm.annotation.DontInline;

/**
 * Samples accesses: a site that is armed fires once, at the next thread that comes by. That thread
 * waits before its access (section 3.2.3), and others that come to a site with a hook look whether
 * it is for the same location (3.2.1): then nothing orders the two accesses. Where nobody was seen,
 * but the value has changed, somebody else's write raced (3.2.2).
 *
 * <p>A site can be <em>watched</em> instead of armed. {@link NearMisses} then decides when it
 * fires.
 *
 * <p><b>Common case.</b> A hook reads the site's state and one counter, which nobody writes as long
 * as no thread waits. It is never inlined: hundreds of inlined hooks multiply the time that C2
 * needs for a method, and the first pause would deoptimize all code that was compiled without one.
 *
 * <p>A site's number is its for good: a call that runs keeps the hooks that it has, for as long as
 * it likes.
 */
public final class Collider extends PauseEngine {
  /** Sites that can have hooks in the life of a JVM. */
  static final int MAX_SITES = RetiredSites.MAX_SITES;

  private static final byte ARMED = 1;

  /** Fired, and armed once more, since its hook is there anyway. */
  private static final byte AGAIN = 2;

  /** Fired, but nobody could wait. */
  private static final byte MISSED = -1;

  /**
   * Parts of a delay, after each of which a thread looks whether others make progress: they pass
   * hooks, or run, by their states.
   */
  private static final int PARTS = 3;

  /** The longest that a thread spins where it may not wait. */
  private static final int SPIN_NANOS = 1_000_000;

  /** The first pauses of a watched site are short, because the other thread was just there. */
  private static final int SHORT_PAUSES = 2;

  private final ThreadLocal<boolean[]> busy = new ThreadLocal<>();

  private final NearMisses nearMisses;

  /** Whether the executions of hooks are being counted. */
  private volatile boolean counting;

  private long counted;

  /**
   * By number, whether the site is {@link #ARMED}, {@link #AGAIN}, {@link #MISSED}, or none of
   * these. Set under the lock, cleared by who fires it.
   */
  private final byte[] states = new byte[MAX_SITES];

  /**
   * By number; an entry is final once it is there, and published before its hook is woven. Replaced
   * by a longer one under the lock.
   */
  private volatile ArmedSite[] sites = new ArmedSite[64];

  /** Guarded by the lock, as all below that is not said to be otherwise. */
  private int siteCount = 1;

  private ColliderSettings settings;
  private Chance chance;

  /** Passes of hooks while a thread waited; lost counts do not matter. */
  private long passes;

  private ReweavingCosts costs = new ReweavingCosts();

  /** How often sites fired that were armed once more, or would have if a wait was allowed. */
  private long repeated;

  private long dangerous;
  private long idle;
  private long caught;
  private long changed;

  /**
   * One that is not active yet.
   *
   * @param clock by which the budget is kept
   * @param locks tells which locks threads hold; null where nobody knows
   */
  public Collider(Clock clock, HeldLocks locks) {
    super(DataColliderDetector.NAME, clock, locks);
    nearMisses = new NearMisses(clock, states);
  }

  // ---- control ----------------------------------------------------------------------------------

  /** From now on sites that are armed fire. Can be called anew after {@link #end}. */
  public void begin(ColliderSettings with) {
    synchronized (lock) {
      settings = with;
      chance = new Chance(with.seed(), 0);
      forget();
      start(new WaitBudget(with.maxShare(), with.delayNanos(), with.leastNanos(), clock.nanos()));
    }
  }

  /** Counters are of one sampling. */
  private void forget() {
    costs = new ReweavingCosts();
    repeated = 0;
    dangerous = 0;
    idle = 0;
    caught = 0;
    changed = 0;
  }

  /** Nobody waits any more; who does is let go. */
  public void end() {
    nearMisses.end();
    synchronized (lock) {
      Arrays.fill(states, 0, siteCount, (byte) 0);
      stop();
    }
  }

  /** Waits until the end, or a while. Returns whether it has come. */
  public boolean awaitEnd(long millis) throws InterruptedException {
    synchronized (lock) {
      if (isActive()) {
        lock.wait(millis);
      }
      return !isActive();
    }
  }

  /**
   * Takes a site in; before its hook is woven. It is not armed yet.
   *
   * @return the number for its hook; 0 where there are too many
   */
  public int add(ArmedSite site) {
    synchronized (lock) {
      if (siteCount == MAX_SITES) {
        return 0;
      }
      ArmedSite[] all = sites;
      if (siteCount == all.length) {
        all = Arrays.copyOf(all, siteCount * 2);
      }
      all[siteCount] = site;
      sites = all;
      return siteCount++;
    }
  }

  /**
   * Lets a site fire after its near misses.
   *
   * @param fades whether it retires when its first credit is spent
   */
  public void watch(int number, boolean fades) {
    nearMisses.watch(sites[number], number, fades);
  }

  /** Sets how the conflicts of optimistic reads are recognized, which are not reported. */
  public void excuse(ConflictExcuse optimisticReads) {
    lock.excuse(optimisticReads);
  }

  public NearMisses nearMisses() {
    return nearMisses;
  }

  /** The site's next pass fires it, if it has not been armed yet. */
  public void arm(int number) {
    synchronized (lock) {
      if (isActive()) {
        states[number] = ARMED;
      }
    }
  }

  /** The site's next pass fires it once more, where it has fired. It counts as fired still. */
  public void armAgain(int number) {
    synchronized (lock) {
      if (isActive() && states[number] == 0) {
        states[number] = AGAIN;
      }
    }
  }

  /** The site is not fired any more. */
  public void disarm(int number) {
    Memory.U.putByteVolatile(states, Memory.BYTES + number, (byte) 0);
  }

  /** Sites that fired where the budget did not allow a wait are armed once more. */
  public void armMissed() {
    synchronized (lock) {
      for (int i = 1; isActive() && i < siteCount; i++) {
        if (states[i] == MISSED) {
          states[i] = ARMED;
        }
      }
    }
  }

  /** Whether a site is armed for the first time, or nobody could wait there since. */
  public boolean isArmed(int number) {
    byte state = Memory.U.getByteVolatile(states, Memory.BYTES + number);
    return state == ARMED || state == MISSED;
  }

  /** Whether a site is neither armed nor waiting to be armed again. */
  public boolean isIdle(int number) {
    return Memory.U.getByteVolatile(states, Memory.BYTES + number) == 0;
  }

  /** How often sites fired so far. */
  public long fired() {
    synchronized (lock) {
      return pauses;
    }
  }

  /** Returns the number of accesses that paused or were watched for near misses. */
  public long sampled() {
    return fired() + nearMisses.watched();
  }

  /** How often sites fired, with those where the budget did not allow a wait, less repeats. */
  public long met() {
    synchronized (lock) {
      return pauses + unaffordable - repeated;
    }
  }

  /** Why accesses at a site cannot race, as the end of a sentence; else null. */
  public String safe(int number) {
    return sites[number].safe();
  }

  /** Returns the agent's counters for the current run. */
  public ReweavingCosts costs() {
    synchronized (lock) {
      return costs;
    }
  }

  @Override
  protected long instrumentationNanos() {
    ReweavingCosts spent = costs().copy();
    return spent.instrumentation + spent.recompilation + spent.hooks;
  }

  /** Counts the executions of the hooks that do not fade for a while. */
  public long countPasses(long millis) throws InterruptedException {
    counted = 0;
    counting = true;
    try {
      awaitEnd(millis);
    } finally {
      counting = false;
    }
    return counted;
  }

  // ---- accesses ---------------------------------------------------------------------------------

  @Override
  @DontInline
  public void read(Object base, int index, int number) {
    if (waiting() != 0 || states[number] > 0 || counting) {
      passed(base, index, 0, null, number);
    }
  }

  @Override
  @DontInline
  public void write(Object base, int index, long bits, int number) {
    if (waiting() != 0 || states[number] > 0 || counting) {
      passed(base, index, bits, null, number);
    }
  }

  @Override
  @DontInline
  public void write(Object base, int index, Object value, int number) {
    if (waiting() != 0 || states[number] > 0 || counting) {
      passed(base, index, 0, value, number);
    }
  }

  @DontInline
  private void passed(Object base, int index, long bits, Object value, int number) {

    WatchedSite watcher = nearMisses.site(number);
    if (counting && (watcher == null || !watcher.fades)) {
      counted++;
      if (watcher != null) {
        watcher.passes++;
      }
    }
    if (waiting() != 0) {
      passes++;
    }
    if (states[number] <= 0 && !mayBeWatched(base, index)) {
      return;
    }
    boolean[] isBusy = null;
    ThreadState restricted = null;
    try {
      restricted = Sandbox.restrictedThread();
      if (restricted != null) {
        restricted.enterRuntime();
      }
      isBusy = enter();
      if (isBusy != null && watcher != null) {
        passWatched(watcher, base, index, bits, value);
      } else if (isBusy != null) {
        passArmed(number, base, index, bits, value);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      if (restricted != null) {
        restricted.inRuntime = false;
      }
      if (isBusy != null) {
        isBusy[0] = false;
      }
    }
  }

  private void passArmed(int number, Object base, int index, long bits, Object value) {
    byte state = states[number];
    boolean fires =
        state > 0 && Memory.U.compareAndSetByte(states, Memory.BYTES + number, state, (byte) 0);
    ArmedSite site = sites[number];
    Place place = site.place(base, index);
    if (place != null && mayBeWatched(base, index)) {
      check(site, place, bits, value);
    }
    if (place != null && fires) {
      WaitingAccess access = new WaitingAccess(Thread.currentThread(), site, place, bits, value);
      if (!tryFire(access, 0, state == AGAIN)) {
        missed(number, state == AGAIN);
      }
    }
  }

  private void passWatched(WatchedSite site, Object base, int index, long bits, Object value) {
    boolean due = nearMisses.onAccess(site, base, index);
    Place place = (due || mayBeWatched(base, index)) ? site.access.place(base, index) : null;
    if (place == null) {
      if (site.access.safe() != null) {
        nearMisses.retire(site.number);
      }
    } else if (due || isPausedAt(place)) {
      if (check(site.access, place, bits, value)) {
        site.due = false;
      } else {
        fireWatched(site, place, bits, value, due);
      }
    }
  }

  /** Marks the thread as inside a hook, and returns its mark, or null if it was inside already. */
  private boolean[] enter() {
    boolean[] isBusy = busy.get();
    if (isBusy == null) {
      isBusy = new boolean[1];
      busy.set(isBusy);
    } else if (isBusy[0]) {
      return null;
    }
    isBusy[0] = true;
    return isBusy;
  }

  // ---- an armed site ----------------------------------------------------------------------------

  /**
   * A paused call such as {@code put} proves a race only by changing its collection. So a thread
   * that meets one pauses too, and for longer.
   */
  private void fireWatched(WatchedSite site, Place place, long bits, Object value, boolean due) {
    boolean outlasts = isPossibleWritePaused(place);
    if (!due && !outlasts) {
      return;
    }
    WaitingAccess access =
        new WaitingAccess(Thread.currentThread(), site.access, place, bits, value);
    access.outlasts = outlasts;
    int partner = site.partner;
    long races = caught;
    long nanos =
        outlasts ? settings.delayNanos() : site.pauses < SHORT_PAUSES ? settings.shortNanos() : 0;
    nearMisses.onPause(site);
    nearMisses.setVisible(partner, true);
    try {
      if (!tryFire(access, nanos, site.pauses > 1)) {
        nearMisses.onRefusal(site);
      } else if (caught != races) {
        site.pauses = NearMisses.MAX_PAUSES;
      }
    } finally {
      nearMisses.setVisible(partner, false);
    }
  }

  /**
   * Pauses if that is safe. Returns false if the budget does not allow it.
   *
   * @param wanted the length of the pause, or 0 to choose it randomly
   */
  private boolean tryFire(WaitingAccess access, long wanted, boolean again) {
    Thread thread = access.thread;
    synchronized (lock) {
      if (isActive() && !budget.affords(clock.nanos())) {
        unaffordable++;
        repeated += again ? 1 : 0;
        return false;
      }
    }
    Danger.Delay allowed =
        ThreadMethods.isInterrupted(thread) ? Danger.Delay.NONE : Danger.at(thread, access.site);
    boolean spin = allowed == Danger.Delay.SPIN;
    long nanos;
    synchronized (lock) {
      dangerous += allowed == Danger.Delay.WAIT ? 0 : 1;
      if (!isActive() || allowed == Danger.Delay.NONE) {
        return true;
      }
      nanos =
          spin
              ? (long) (chance.next() * SPIN_NANOS)
              : wanted > 0 ? wanted : settings.nextDelayNanos(chance.next());
    }
    Outcome outcome = pause(access, nanos, spin);
    if (waiting() != 0) {
      check(access);
    }
    synchronized (lock) {
      repeated += (again && outcome != Outcome.OCCUPIED) ? 1 : 0;
    }
    return outcome != Outcome.REFUSED;
  }

  private void missed(int number, boolean again) {
    if (!again && isActive()) {
      Memory.U.putByteVolatile(states, Memory.BYTES + number, MISSED);
    }
  }

  @Override
  protected boolean isOccupied(WaitingAccess w) {
    return waiters.at(w.place, w.thread, w.site.write) != null; // both came before one waited
  }

  @Override
  protected boolean await(WaitingAccess w, long start, long nanos) {
    for (int part = 1;
        part <= PARTS && isActive() && !w.caught && !lock.wasChangedByCall(w);
        part++) {
      long progress = passes;
      if (awaitDeadline(w, start + nanos * part / PARTS)) {
        return true;
      }
      boolean goesOn = part < PARTS && isActive() && !w.caught;
      if (goesOn && passes == progress && !lock.othersRun(w.thread)) {
        idle++; // whoever could come may be waiting for what this thread holds
        break;
      }
    }
    return false;
  }

  @Override
  protected boolean isRacingChange(WaitingAccess w) {
    return w.hasChanged();
  }

  @Override
  protected void onRace(WaitingAccess paused, ArmedSite other) {
    if (paused.caught) {
      caught++;
    } else {
      changed++;
    }
  }

  // ---- counters ---------------------------------------------------------------------------------

  /** Pairs of name and value, for {@code --stats}. */
  public String[] statistics() {
    synchronized (lock) {
      long now = clock.nanos();
      ReweavingCosts spent = costs.copy();
      long waited = budget.waited(now);
      long lasted = Math.max(1, budget.lasted(now));
      return new Counters()
          .add("sites that had a hook", siteCount - 1)
          .add("accesses watched for near misses", nearMisses.watched())
          .add("near misses", nearMisses.found())
          .add("sites fired", pauses)
          .add("sites fired a second", pauses * 1_000_000_000L / lasted)
          .add("waits", pauses)
          .add("waits that the budget did not allow", unaffordable)
          .add("waits ended since nobody else made progress", idle)
          .add("waits ended by an interrupt", interrupted)
          .add("sites fired where a thread must not wait", dangerous)
          .add("milliseconds in which a thread waited", waited / NANOS_A_MILLI)
          .add("the same in thousandths of the run", waited * 1000 / lasted)
          .add("batches of classes that were changed", spent.batches)
          .add("changes of a class", spent.changedClasses)
          .add(
              "classes left as they are, since there are too many of their name",
              spent.skippedClasses)
          .add("milliseconds spent on changing classes", spent.instrumentation / NANOS_A_MILLI)
          .add(
              "milliseconds until what they threw away was compiled",
              spent.recompilation / NANOS_A_MILLI)
          .add(
              "both in thousandths of the run",
              (spent.instrumentation + spent.recompilation) * 1000 / lasted)
          .add("milliseconds that passing hooks took, about", spent.hooks / NANOS_A_MILLI)
          .add("threads caught", caught)
          .add("conflicts of optimistic reads", lock.excused())
          .add("values changed by nobody that was seen", changed)
          .toArray();
    }
  }
}
