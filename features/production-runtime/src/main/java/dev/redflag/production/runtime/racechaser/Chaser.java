package dev.redflag.production.runtime.racechaser;

import dev.redflag.production.runtime.sampling.ArmedSite;
import dev.redflag.production.runtime.sampling.Clock;
import dev.redflag.production.runtime.sampling.HeldLocks;
import dev.redflag.production.runtime.sampling.PauseEngine;
import dev.redflag.production.runtime.sampling.Place;
import dev.redflag.production.runtime.sampling.Sandbox;
import dev.redflag.production.runtime.sampling.WaitBudget;
import dev.redflag.production.runtime.sampling.WaitingAccess;
import dev.redflag.runtime.detector.Counters;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.mode.pause.ThreadMethods;
import dev.redflag.runtime.race.Faults;
import dev.redflag.runtime.thread.ThreadState;
import jdk.internal.vm.annotation.DontInline;

/**
 * Catches two threads at a pair of sites in the act. A thread waits before its access at the first
 * site now and then (section 4.2), and one that comes to the second looks whether a thread waits
 * for the same location (4.1): then nothing orders the two accesses, whatever the program
 * synchronizes by. Once a race is proved, the work is done.
 *
 * <p><b>Common case.</b> At the second site one volatile counter is read, which no thread writes as
 * long as none waits; at the first the thread decides by what it alone knows whether this pass is
 * sampled (4.3). Nothing is allocated, and no clock is read.
 */
public final class Chaser extends PauseEngine {
  /** Sites that can be armed: a pair, in classes that several loaders load anew. */
  private static final int MAX_SITES = 256;

  /** What one pass costs, about; with it the cost of passes is reckoned. */
  private static final long PASS_NANOS = 5;

  /** The share of the time that hooks may take if there is no budget, so that they only count. */
  private static final double HOT = 0.01;

  /** The part of the budget that all hooks together may take. Pauses have the rest. */
  private static final double HOOKS = 0.75;

  /** The time of which that is a share, at least. */
  private static final long PERIOD_NANOS = 1_000_000_000;

  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");
  private static final long NANOS_A_MICRO = 1_000;

  /** What a chase may spend; these two are replaced under the lock where one begins. */
  private volatile ChaserSettings settings;

  private volatile Threads[] threads;

  /**
   * By number; an entry is final once it is there, and published before its hook is woven. A number
   * is its site's for good: a call that runs keeps the hooks that it has, for as long as it likes.
   */
  private final ArmedSite[] sites = new ArmedSite[MAX_SITES];

  private final PassCounter[] passes = new PassCounter[MAX_SITES];

  /** Whether it is one of the pair that is chased now. Set under the lock, read without. */
  private final boolean[] isFirst = new boolean[MAX_SITES];

  private final boolean[] isSecond = new boolean[MAX_SITES];

  /**
   * By number, the pairs of which the site is the first and the second, one bit per pair. Written
   * under the lock.
   */
  private final int[] firstOf = new int[MAX_SITES];

  private final int[] secondOf = new int[MAX_SITES];

  /** The pairs that are neither proved nor given up. Guarded by the lock. */
  private int openPairs;

  /** Passes when the chase began, and as of the last look at how hot a site is. */
  private final long[] before = new long[MAX_SITES];

  private final long[] seen = new long[MAX_SITES];

  /** The passes that have been charged to the budget. */
  private final long[] charged = new long[MAX_SITES];

  /**
   * Sites with passes that cost too much, whose hooks do what is least as long as they are there.
   * Set under the lock, read without: whoever does not see it goes the dearer way.
   */
  private final boolean[] hot = new boolean[MAX_SITES];

  /** Hot first sites at which the next thread is to ask whether it may wait; as above. */
  private final boolean[] wanted = new boolean[MAX_SITES];

  private int siteCount = 1;
  private long lastLook;

  /**
   * Whether P_budget may be more than 0: where it is not, a thread at the first site need not ask
   * whether it wants to wait. Written under the lock, read without, after {@link #waiting}: whoever
   * sees what was goes the dearer way, or does not wait.
   */
  private boolean open;

  /** Whether a site was passed very often; guarded by the lock. */
  private boolean busy;

  // counters of this chase; guarded by the lock, but for the last, where a lost count does not
  // matter
  private long hits;
  private long checks;

  /** The part of each thread that is its own. */
  private static final class Threads extends ThreadLocal<ChaserThread> {
    private final long seed;

    Threads(long seed) {
      this.seed = seed;
    }

    @Override
    protected ChaserThread initialValue() {
      return new ChaserThread(seed, Memory.U.getLong(Thread.currentThread(), THREAD_ID));
    }
  }

  /**
   * One that chases nothing yet.
   *
   * @param clock by which the budget is kept
   * @param locks tells which locks caught threads hold; null where nobody knows
   */
  public Chaser(Clock clock, HeldLocks locks) {
    super(RaceChaserDetector.NAME, clock, locks);
  }

  /** A chase begins, with a pair that is armed from now on. Can be called anew once it is over. */
  public void begin(ChaserSettings with) {
    begin(with, 1);
  }

  /** Begins to test several pairs within one budget. Each pair has its own sampling frequency. */
  public void begin(ChaserSettings with, int pairs) {
    synchronized (lock) {
      long now = clock.nanos();
      settings = with;
      Threads[] perPair = new Threads[pairs];
      for (int i = 0; i < pairs; i++) {
        perPair[i] = new Threads(with.seed() + i);
      }
      threads = perPair;
      openPairs = (1 << pairs) - 1;
      lastLook = now;
      for (int i = 1; i < siteCount; i++) {
        isFirst[i] = false;
        isSecond[i] = false;
        firstOf[i] = 0;
        secondOf[i] = 0;
        hot[i] = false;
        wanted[i] = false;
        before[i] = passes[i].passes();
        seen[i] = before[i];
        charged[i] = before[i];
      }
      hits = 0;
      checks = 0;
      busy = false;
      start(new WaitBudget(with.maxShare(), with.delayNanos(), with.leastNanos(), now));
      open = with.maxShare() > 0;
    }
  }

  // ---- arming -----------------------------------------------------------------------------------

  /**
   * Takes a site in; before its hook is woven.
   *
   * @param first whether threads wait there
   * @param second whether they look there
   * @return the number for its hook; 0 where there are too many
   */
  public int arm(ArmedSite site, boolean first, boolean second) {
    return arm(site, first, second, 0);
  }

  /** Arms a site for one of several pairs, which are numbered from 0. */
  public int arm(ArmedSite site, boolean first, boolean second, int pair) {
    synchronized (lock) {
      int number = numberOf(site);
      if (number != 0) {
        // Other threads are inside the initializer's class, waiting for it: nobody can come.
        int bit = 1 << pair;
        boolean waits = first && !site.site.method().equals("<clinit>");
        firstOf[number] = waits ? firstOf[number] | bit : firstOf[number] & ~bit;
        secondOf[number] = second ? secondOf[number] | bit : secondOf[number] & ~bit;
        updateRoles(number);
      }
      return number;
    }
  }

  private void updateRoles(int number) {
    isFirst[number] = (firstOf[number] & openPairs) != 0;
    isSecond[number] = (secondOf[number] & openPairs) != 0;
  }

  /** That of an earlier chase, or a new one. */
  private int numberOf(ArmedSite site) {
    for (int i = 1; i < siteCount; i++) {
      if (sites[i].site.equals(site.site) && sites[i].write == site.write) {
        return i;
      }
    }
    if (siteCount == MAX_SITES) {
      return 0;
    }
    passes[siteCount] = new PassCounter();
    Memory.U.storeFence();
    sites[siteCount] = site;
    return siteCount++;
  }

  /** Whether nothing is left to do: a race is proved, or the chase was given up. */
  public boolean isOver() {
    return !isActive();
  }

  /** Gives up: nobody waits any more. */
  public void giveUp() {
    synchronized (lock) {
      finish();
    }
  }

  /** Gives up one of several pairs. */
  public void giveUp(int pair) {
    synchronized (lock) {
      finishPairs(1 << pair);
    }
  }

  /** Ends the pairs whose sites a race was seen at. */
  @Override
  protected void onRace(WaitingAccess paused, ArmedSite came) {
    hits++;
    finishPairs(firstOf[numberOf(paused.site)] & secondOf[numberOf(came)]);
  }

  /** The sites of the last pair keep their roles, by which their passes are counted. */
  private void finishPairs(int pairs) {
    if ((openPairs & ~pairs) == 0) {
      finish();
      return;
    }
    openPairs &= ~pairs;
    for (int i = 1; i < siteCount; i++) {
      updateRoles(i);
    }
  }

  /** Returns the current thread's state for the first pair of a site. */
  private ChaserThread thread(int pairs) {
    Threads[] all = threads;
    return all[Integer.numberOfTrailingZeros(pairs) % all.length].get();
  }

  private void finish() {
    open = false;
    stop();
  }

  /**
   * Waits until the work is done, or there is something to look at, or a while.
   *
   * @param millis how long at most
   * @return whether it is done
   */
  public boolean awaitEnd(long millis) throws InterruptedException {
    synchronized (lock) {
      long left = untilOpen();
      if (isActive() && !busy && left > 0) {
        lock.wait(Math.max(1, Math.min(millis, left / NANOS_A_MILLI)));
      }
      return !isActive();
    }
  }

  /**
   * Lets threads ask again whether they may wait, once the budget allows a wait.
   *
   * @return how long that takes still, in nanoseconds; very long where they may, or never will
   */
  private long untilOpen() {
    if (!isActive() || open || settings.maxShare() <= 0) {
      return Long.MAX_VALUE;
    }
    long left = budget.nanosUntilAffordable(clock.nanos());
    open = left <= 0;
    return open ? Long.MAX_VALUE : left;
  }

  /** No wait can be afforded for a while. */
  private void close() {
    synchronized (lock) {
      if (open) {
        open = false;
        lock.notifyAll();
      }
    }
  }

  /** A site was passed very often: it is looked at before its time. */
  @DontInline
  private void manyPasses() {
    synchronized (lock) {
      busy = true;
      lock.notifyAll();
    }
  }

  /**
   * Looks which sites threads pass so often that their hooks cost too much: more of a second, or of
   * the time since the last look where that is longer, than they may. Besides it lets threads wait
   * again where the budget allows it. Called by one thread whenever {@link #awaitEnd} has returned,
   * once a second at least.
   *
   * @return whether there is a new one
   */
  public boolean findHot() {
    long now = clock.nanos();
    boolean found;
    synchronized (lock) {
      busy = false;
      untilOpen();
      long lasted = now - lastLook;
      boolean isLast = lasted >= PERIOD_NANOS;
      found = chargePasses(Math.max(lasted, PERIOD_NANOS));
      for (int i = 1; i < siteCount; i++) {
        if (isLast) {
          seen[i] = charged[i];
        }
        wanted[i] = hot[i] && isFirst[i] && (isLast || wanted[i]);
      }
      lastLook = isLast ? now : lastLook;
    }
    return found;
  }

  /**
   * Charges the hooks' executions, and marks the busiest sites as hot until the others fit their
   * part of the budget for a period. Returns true if it has marked a site.
   */
  private boolean chargePasses(long period) {
    long total = 0;
    for (int i = 1; i < siteCount; i++) {
      long count = passes[i].passes();
      budget.charge((count - charged[i]) * PASS_NANOS);
      charged[i] = count;
      total += recentCost(i);
    }
    double allowed = (settings.maxShare() > 0 ? HOOKS * settings.maxShare() : HOT) * period;
    boolean exceeded = total > allowed;
    while (total > allowed) {
      int busiest = 1;
      for (int i = 2; i < siteCount; i++) {
        busiest = recentCost(i) > recentCost(busiest) ? i : busiest;
      }
      total -= recentCost(busiest);
      hot[busiest] = true;
    }
    return exceeded;
  }

  private long recentCost(int number) {
    return hot[number] ? 0 : (charged[number] - seen[number]) * PASS_NANOS;
  }

  /** Whether a site was found to be too hot for a hook. */
  public boolean isHot(int number) {
    synchronized (lock) {
      return hot[number];
    }
  }

  // ---- accesses ---------------------------------------------------------------------------------

  @Override
  public void read(Object base, int index, int number) {
    passed(base, index, 0, null, number);
  }

  @Override
  public void write(Object base, int index, long bits, int number) {
    passed(base, index, bits, null, number);
  }

  @Override
  public void write(Object base, int index, Object value, int number) {
    passed(base, index, 0, value, number);
  }

  private void passed(Object base, int index, long bits, Object value, int number) {
    if (waiting() != 0 && isSecond[number]) {
      look(sites[number], base, index, bits, value);
    }
    if (hot[number]) {
      if (wanted[number]) {
        passedHot(base, index, bits, value, number);
      }
      return;
    }
    if (passes[number].pass()) {
      manyPasses();
    }
    if (open && isFirst[number]) {
      meet(number, base, index, bits, value);
    }
  }

  /** Not counted, and of all threads one a second may wait. */
  private void passedHot(Object base, int index, long bits, Object value, int number) {
    if (open) {
      wanted[number] = false;
      meet(number, base, index, bits, value);
    }
  }

  // ---- at the first site ------------------------------------------------------------------------

  @DontInline
  private void meet(int number, Object base, int index, long bits, Object value) {
    ChaserThread t = thread(firstOf[number]);
    if (!t.busy && t.wantsSample()) {
      decide(t, number, base, index, bits, value);
    }
  }

  private void decide(ChaserThread t, int number, Object base, int index, long bits, Object value) {
    ArmedSite site = sites[number];
    t.busy = true;
    ThreadState restricted = null;
    try {
      restricted = Sandbox.restrictedThread();
      if (restricted != null) {
        restricted.enterRuntime();
      }
      double affordable = budget.probability(clock.nanos());
      if (affordable == 0) {
        close();
      }
      if (affordable == 0 || t.random() >= affordable) {
        unaffordable++;
        return;
      }
      Thread thread = Thread.currentThread();
      Place place = site.place(base, index);
      if (place != null && !ThreadMethods.isInterrupted(thread)) { // whose wait would end at once
        WaitingAccess w = new WaitingAccess(thread, site, place, bits, value);
        Outcome outcome = pause(w, settings.delayNanos(), false);
        if (outcome == Outcome.PAUSED) {
          t.sampled();
        } else if (outcome == Outcome.REFUSED) {
          close();
        } else if (isSecond[number]) {
          check(site, place, bits, value);
        }
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      if (restricted != null) {
        restricted.inRuntime = false;
      }
      t.busy = false;
    }
  }

  /** A second thread for the same location is of more use on its way to the second site. */
  @Override
  protected boolean isOccupied(WaitingAccess w) {
    return waiters.isAt(w.place);
  }

  @Override
  protected boolean await(WaitingAccess w, long start, long nanos) {
    return awaitDeadline(w, start + nanos);
  }

  @Override
  protected boolean isRacingChange(WaitingAccess w) {
    return isActive() && lock.wasChangedByCall(w);
  }

  // ---- at the second site -----------------------------------------------------------------------

  @DontInline
  private void look(ArmedSite site, Object base, int index, long bits, Object value) {
    ChaserThread t = thread(1);
    if (!isActive() || t.busy) {
      return;
    }
    t.busy = true;
    ThreadState restricted = null;
    try {
      restricted = Sandbox.restrictedThread();
      if (restricted != null) {
        restricted.enterRuntime();
      }
      checks++;
      Place place = site.place(base, index);
      if (place != null) {
        check(site, place, bits, value);
      }
    } catch (Throwable error) {
      Faults.caught(error);
    } finally {
      if (restricted != null) {
        restricted.inRuntime = false;
      }
      t.busy = false;
    }
  }

  // ---- counters ---------------------------------------------------------------------------------

  /** Pairs of name and value, for {@code --stats}. */
  public String[] statistics() {
    synchronized (lock) {
      long now = clock.nanos();
      long first = 0;
      long second = 0;
      int tooHot = 0;
      for (int i = 1; i < siteCount; i++) {
        first += isFirst[i] ? passes[i].passes() - before[i] : 0;
        second += isSecond[i] ? passes[i].passes() - before[i] : 0;
        tooHot += hot[i] ? 1 : 0;
      }
      WaitBudget spent = budget;
      long waited = spent.waited(now);
      long lasted = Math.max(1, spent.lasted(now));
      return new Counters()
          .add("passes of the first site", first)
          .add("passes of the second site", second)
          .add("waits", pauses)
          .add("waits that the budget did not allow", unaffordable)
          .add("waits ended by an interrupt", interrupted)
          .add("milliseconds in which a thread waited", waited / NANOS_A_MILLI)
          .add("the same in thousandths of the run", waited * 1000 / lasted)
          .add("milliseconds that the run lasted", lasted / NANOS_A_MILLI)
          .add(
              "microseconds by which the longest wait was too long",
              spent.tooLong(now) / NANOS_A_MICRO)
          .add(
              "milliseconds in which a caught thread waited for the report",
              reportingNanos / NANOS_A_MILLI)
          .add("looks while a thread waited", checks)
          .add("threads caught", hits)
          .add("sites too hot for a hook", tooHot)
          .toArray();
    }
  }
}
