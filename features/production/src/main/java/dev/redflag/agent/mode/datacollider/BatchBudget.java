package dev.redflag.agent.mode.datacollider;

import dev.redflag.agent.lifecycle.JvmTime;
import dev.redflag.detectors.datacollider.Collider;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Charges what instrumentation has cost, and says what it may still spend. The agent's own work,
 * the recompilation after it, and the hooks are charged to one account. The collider limits the
 * pauses by itself, and they give way while the account is in debt.
 *
 * <p>All times are in nanoseconds. The caller serializes the calls.
 */
@NullMarked
final class BatchBudget {
  /** The part of the budget for instrumentation. Pauses have the rest. */
  static final double INSTRUMENTATION = 0.5;

  /**
   * Once sampling has begun, instrumentation counts this many times against the budget. The JVM
   * does not show all of its cost, such as the profiles and the inlining that the program loses.
   */
  private static final int SAFETY_FACTOR = 2;

  /** The time between two attempts to find a class for an overdue sample. */
  private static final long RETRY = 3_000_000_000L;

  /** A batch waits for this many times the cost of preparing it. */
  private static final int WORTHWHILE = 3;

  /** A run that has no batch or no sample after this time gets an advance. */
  private static final long ADVANCE_AFTER = 3_000_000_000L;

  private static final long PRICE_LIFETIME = 10_000_000_000L;

  private final Collider collider;
  private final Supplier<CodeCache> codeCache;
  private final Account account;
  private final Starvation starvation;
  private final ClassPrices prices;
  private final ProgramLoad load;
  private final HookCost hooks = new HookCost();
  private final JvmTime time = new JvmTime();
  private final long start;

  private long lastCharge;
  private long paused;
  private long pricedAt;

  private boolean hadBatch;
  private long overhead;

  /** After a batch that changed nothing, the next one waits for this credit. */
  private long inVain;

  /** The price of the cheapest preferred class that could not be afforded; 0 if there is none. */
  private long savingFor;

  BatchBudget(
      Collider collider,
      Supplier<CodeCache> codeCache,
      ClassPrices prices,
      double share,
      long start) {
    this.prices = prices;
    this.collider = collider;
    this.codeCache = codeCache;
    this.start = start;
    account = new Account(share * INSTRUMENTATION, start);
    load = new ProgramLoad(start, time.ofProcess(), time.compiling());
    lastCharge = start;
    starvation = new Starvation(share, start);
  }

  /** Returns the processor time of the current thread. */
  long threadTime() {
    return time.ofThisThread();
  }

  ClassPrices prices() {
    return prices;
  }

  ProgramLoad load() {
    return load;
  }

  /** Charges the hooks since the last call, and the income that the program has not earned. */
  void chargeElapsed() {
    long now = System.nanoTime();
    load.update(now, time.ofProcess() - threadTime(), time.compiling());
    account.forfeit(now, (long) ((1 - load.income()) * (now - lastCharge)));
    long pausedNow = collider.waitedNanos();
    starvation.chargePauses(now, pausedNow - paused);
    paused = pausedNow;
    hooks.learn(collider.passes(), pausedNow);
    long inHooks = (long) (hooks.share() * (now - lastCharge));
    lastCharge = now;
    collider.costs().addHooks(inHooks);
    charge(inHooks);
  }

  /**
   * Charges the time spent on classes while they loaded. Most of it falls in the start of the
   * program, before any pause, so this account pays only its part of it.
   */
  void chargeLoading(long nanos) {
    collider.costs().addInstrumentation(nanos);
    account.charge(System.nanoTime(), (long) (INSTRUMENTATION * nanos));
    starvation.charge(System.nanoTime(), nanos);
  }

  /** Returns true if work on loading classes, which cannot wait, leaves enough for the batches. */
  boolean affordsLoading() {
    long now = System.nanoTime();
    return account.credit(now) > 0 || account.advance(now) > account.limit() / 4;
  }

  /** Charges the agent's work outside a batch. */
  void chargeWork(long nanos) {
    collider.costs().addInstrumentation(nanos);
    charge(nanos);
  }

  private void charge(long nanos) {
    account.charge(System.nanoTime(), safetyFactor() * nanos);
    starvation.charge(System.nanoTime(), safetyFactor() * nanos);
  }

  private int safetyFactor() {
    return hasSampled() ? SAFETY_FACTOR : 1;
  }

  boolean isInDebt() {
    return account.credit(System.nanoTime()) < 0;
  }

  /** Returns true if the sites that have fired may fire again at the full rate. */
  boolean affordsMorePauses() {
    return !isInDebt() && !load.isWarmingUp();
  }

  /** Returns what a batch may spend on preferred code. */
  long credit() {
    long now = System.nanoTime();
    long advance = needsAdvance() ? (long) (load.income() * account.advance(now)) : Long.MIN_VALUE;
    return Math.max(account.credit(now), advance);
  }

  /** Returns true if so much credit is unused that cold code need not leave it to running code. */
  boolean isCreditFull() {
    return account.credit(System.nanoTime()) > account.limit() * 3 / 4;
  }

  private boolean hasSampled() {
    return collider.fired() > 0;
  }

  /**
   * The code that runs may cost more than a short run earns. A program that is still starting would
   * waste the advance on code that never runs again.
   */
  private boolean needsAdvance() {
    return !(hadBatch && hasSampled())
        && !load.isWarmingUp()
        && System.nanoTime() - start >= ADVANCE_AFTER;
  }

  /** Returns what one class may cost if a sample is overdue, and otherwise at most 0. */
  long lastResortCredit() {
    return starvation.credit(System.nanoTime(), load.isIdle()) / safetyFactor();
  }

  /** Returns true if code that runs in only one thread is probably start-up code. */
  boolean isStarting() {
    return load.isWarmingUp() && starvation.mayBeStarting(System.nanoTime());
  }

  /** Returns what a batch may spend on other code, which waits while preferred code does. */
  long creditForRandomCode() {
    return (savingFor == 0 || needsAdvance()) ? credit() : 0;
  }

  boolean affordsBatch() {
    if (lastResortCredit() > 0 && System.nanoTime() - pricedAt >= RETRY) {
      return true;
    }
    long least = Math.min(Math.max(WORTHWHILE * overhead, inVain), account.limit() / 4);
    return credit() >= (savingFor == 0 ? least : savingFor + overhead)
        || (savingFor > 0 && System.nanoTime() - pricedAt > Account.MINUTE);
  }

  /** Notes a preferred class that the credit does not cover yet. */
  void saveFor(long price) {
    if (price + overhead <= account.limit() * load.income()) {
      savingFor = savingFor == 0 ? price : Math.min(savingFor, price);
    }
  }

  /** Returns true if the hooks alone take more than half of the part for instrumentation. */
  boolean areHooksExpensive() {
    return hooks.share() * Account.MINUTE > account.limit() / 2.0;
  }

  /**
   * Returns true if the hooks should be removed from some classes now. That discards compiled code
   * again, so it waits for the credit, unless a minute with the hooks would cost even more.
   */
  boolean shouldRemoveHooks(Set<String> classes) {
    long now = System.nanoTime();
    if (now - pricedAt > PRICE_LIFETIME) {
      long begun = threadTime();
      startBatch(false);
      chargeWork(threadTime() - begun);
    }
    return prices.of(classes)
        <= Math.max(account.credit(now), (long) (hooks.share() * Account.MINUTE));
  }

  /** Updates the prices for a batch. Before a warm-up, little code is there to be discarded. */
  void startBatch(boolean beforeWarmUp) {
    long begun = threadTime();
    prices.update(codeCache.get(), time.compiling(), !beforeWarmUp && load.isWarmingUp());
    pricedAt = System.nanoTime();
    savingFor = 0;
    long cost = 2 * (threadTime() - begun); // A second snapshot follows the batch.
    overhead = overhead == 0 ? cost / 2 : cost; // The first snapshot also loads classes.
  }

  /**
   * Charges a batch, with the compiled code that it has discarded.
   *
   * @param work the time that the agent and the JVM took for it
   */
  void chargeBatch(Set<String> changed, long work) {
    inVain = changed.isEmpty() ? 2 * credit() : 0;
    long discarded = 0;
    long cost = work;
    if (changed.isEmpty()) {
      collider.costs().addInstrumentation(cost);
    } else {
      long begun = threadTime();
      CodeCache after = codeCache.get();
      // Some JVMs discard everything at the first retransformation after an attach, whatever the
      // classes. That cost is shown, but no choice could avoid it, and it is not repaid.
      boolean flushed = !hadBatch && prices.isFlushed(after);
      hadBatch = true;
      long lost = prices.learn(flushed ? Set.of() : changed, after);
      discarded = flushed ? 0 : lost;
      cost += threadTime() - begun;
      collider.costs().addBatch(changed.size(), cost);
      collider.costs().addRecompilation(lost);

      hooks.woven(collider.passes(), collider.waitedNanos());
    }
    charge(cost + discarded);
  }
}
