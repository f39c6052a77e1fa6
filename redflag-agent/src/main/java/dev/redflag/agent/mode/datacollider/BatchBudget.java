package dev.redflag.agent.mode.datacollider;

import dev.redflag.agent.lifecycle.JvmTime;
import dev.redflag.detectors.datacollider.Collider;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Charges what sampling has cost, and says what it may still spend. Instrumentation, which is the
 * agent's own work, the recompilation after it, and the hooks, may take a part of the budget. Half
 * of that part is reserved for preferred code while some is waiting.
 *
 * <p>All times are in nanoseconds. The caller serializes the calls.
 */
@NullMarked
final class BatchBudget {
  /** The part of the budget for instrumentation. Pauses have the rest. */
  static final double INSTRUMENTATION = 0.5;

  /** The largest part of the budget that work on loading classes may take. */
  private static final double LOADING = 0.25;

  /**
   * Once sampling has begun, instrumentation counts this many times against its part. The JVM does
   * not show all of its cost, such as the profiles and the inlining that the program loses.
   */
  private static final int SAFETY_FACTOR = 2;

  /**
   * The part of its income that the budget loses while the compilers are saturated. Time taken from
   * them prolongs the warm-up, so it costs requests at the program's later, higher rate.
   */
  private static final double WARM_UP_LOSS = 0.75;

  /** The time between two attempts to find a class for an overdue sample. */
  private static final long RETRY = 3_000_000_000L;

  /** A batch waits for this many times the cost of preparing it. */
  private static final int WORTHWHILE = 3;

  /** A run that has no batch or no sample after this time gets an advance. */
  private static final long ADVANCE_AFTER = 3_000_000_000L;

  /** A run without a sample for this time instruments one class, even if it has no credit. */
  private static final long PATIENCE = 5_000_000_000L;

  /** The time after an idle phase in which the compilers show whether a warm-up has begun. */
  private static final long WAKING = 750_000_000;

  private static final long PRICE_LIFETIME = 10_000_000_000L;

  private final Collider collider;
  private final Supplier<CodeCache> codeCache;
  private final Account total;
  private final Account instrumentation;
  private final Account random;
  private final Account loading;
  private final ClassPrices prices;
  private final IdlePhases idlePhases;
  private final HookCost hooks = new HookCost();
  private final JvmTime time = new JvmTime();
  private CompilerLoad compilers;
  private long start;

  /** The start of the minute in which an overdue sample may exceed the credit. */
  private long firstMinute;

  private long lastCharge;
  private long paused;
  private long pricedAt;
  private long lastSample;

  private boolean hadBatch;
  private boolean restarted;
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
    total = new Account(share, start);
    instrumentation = new Account(share * INSTRUMENTATION, start);
    random = new Account(share * INSTRUMENTATION / 2, start);
    loading = new Account(share * LOADING, start);
    this.start = start;
    firstMinute = start;
    lastCharge = start;
    lastSample = start;
    compilers = new CompilerLoad(start, time.compiling());
    idlePhases = new IdlePhases(start, time.ofProcess());
  }

  /** Returns the processor time of the current thread. */
  long threadTime() {
    return time.ofThisThread();
  }

  ClassPrices prices() {
    return prices;
  }

  /** Charges the pauses and hooks since the last call. */
  void chargeElapsed() {
    long now = System.nanoTime();
    if (idlePhases.update(now, time.ofProcess() - threadTime())) {
      restart(now);
    }
    long pausedNow = collider.waitedNanos();
    total.charge(now, pausedNow - paused);
    lastSample = pausedNow == paused ? lastSample : now;
    paused = pausedNow;
    hooks.learn(collider.passes(), pausedNow);
    long inHooks = (long) (hooks.share() * (now - lastCharge));
    compilers.update(now, time.compiling());
    if (compilers.isSaturated()) {
      total.forfeit(now, (long) (WARM_UP_LOSS * (now - lastCharge)));
    }
    lastCharge = now;
    collider.costs().addHooks(inHooks);
    charge(inHooks);
  }

  /**
   * Treats the end of an idle phase like the start of the program. Code that is about to become hot
   * still looks cheap, and the savings of that phase would instrument all of it.
   */
  private void restart(long now) {
    total.restart(now);
    instrumentation.restart(now);
    random.restart(now);
    compilers = new CompilerLoad(now, time.compiling());
    hooks.woven(collider.passes(), collider.waitedNanos());
    if (!isInDebt()) { // Otherwise, each burst of load could add to the debt for an overdue sample.
      firstMinute = now;
    }
    start = now;
    lastSample = now;
    restarted = true;
  }

  /**
   * Returns true, once, if a warm-up has followed an idle phase. The existing hooks were then
   * chosen without knowing the hot code, and are cheapest to remove before that code is compiled.
   */
  boolean takeWarmUp() {
    if (!restarted || System.nanoTime() - start < WAKING) {
      return false;
    }
    restarted = false;
    return compilers.isSaturated();
  }

  /**
   * Charges the time spent on classes while they loaded. Most of it falls in the start of the
   * program, before any pause, so the whole budget pays for it.
   */
  void chargeLoading(long nanos) {
    collider.costs().addInstrumentation(nanos);
    total.charge(System.nanoTime(), nanos);
    loading.charge(System.nanoTime(), nanos);
  }

  /** Returns true if work on loading classes, which cannot wait, is within its part. */
  boolean affordsLoading() {
    return loading.advance(System.nanoTime()) > 0;
  }

  /** Charges the agent's work outside a batch. */
  void chargeWork(long nanos) {
    collider.costs().addInstrumentation(nanos);
    charge(nanos);
  }

  private void charge(long nanos) {
    long now = System.nanoTime();
    total.charge(now, nanos);
    instrumentation.charge(now, hasSampled() ? SAFETY_FACTOR * nanos : nanos);
  }

  /** Returns true if pauses and instrumentation together have exceeded the budget. */
  boolean isInDebt() {
    return total.credit(System.nanoTime()) < 0;
  }

  /** Returns true if more pauses would not take the credit that a batch is waiting for. */
  boolean affordsMorePauses() {
    long now = System.nanoTime();
    return total.credit(now) >= Math.max(0, instrumentation.credit(now));
  }

  /** Returns what a batch may spend on preferred code. */
  long credit() {
    long now = System.nanoTime();
    return needsAdvance()
        ? Math.min(total.advance(now), instrumentation.advance(now))
        : Math.min(total.credit(now), instrumentation.credit(now));
  }

  /** Returns true if so much credit is unused that cold code need not leave it to running code. */
  boolean isCreditFull() {
    return instrumentation.credit(System.nanoTime()) > instrumentation.limit() * 3 / 4;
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
        && !compilers.isSaturated()
        && System.nanoTime() - start >= ADVANCE_AFTER;
  }

  /**
   * Returns what one class may cost if the first minute is overdue for a sample, and otherwise 0.
   */
  long lastResortCredit() {
    long now = System.nanoTime();
    boolean overdue = now - lastSample >= PATIENCE;
    return overdue && now - firstMinute < Account.MINUTE ? total.leftInMinute(now) : 0;
  }

  /** Returns what a batch may spend on other code. */
  long creditForRandomCode() {
    return (savingFor == 0 || needsAdvance())
        ? credit()
        : Math.min(credit(), random.credit(System.nanoTime()));
  }

  boolean affordsBatch() {
    if (idlePhases.isDormant()) {
      return false; // The recompilation of all batches would fall on the next requests.
    }
    if (lastResortCredit() > 0 && System.nanoTime() - pricedAt >= RETRY) {
      return true;
    }
    long least = Math.min(Math.max(WORTHWHILE * overhead, inVain), random.limit() / 2);
    return creditForRandomCode() >= least || (savingFor > 0 && credit() >= savingFor + overhead);
  }

  /** Notes a preferred class that the credit does not cover yet. */
  void saveFor(long price) {
    if (price + overhead <= instrumentation.limit()) {
      savingFor = savingFor == 0 ? price : Math.min(savingFor, price);
    }
  }

  /** Returns true if the hooks alone take more than half of the part for instrumentation. */
  boolean areHooksExpensive() {
    return hooks.share() * Account.MINUTE > random.limit();
  }

  /**
   * Returns true if the hooks should be removed from some classes now. That discards compiled code
   * again, so it waits for the credit, unless a minute with the hooks would cost even more.
   */
  boolean shouldRemoveHooks(Set<String> classes) {
    long now = System.nanoTime();
    if (now - pricedAt > PRICE_LIFETIME) {
      long begun = threadTime();
      startBatch();
      chargeWork(threadTime() - begun);
    }
    return prices.of(classes)
        <= Math.max(total.credit(now), (long) (hooks.share() * Account.MINUTE));
  }

  /** Updates the prices for a batch. */
  void startBatch() {
    startBatch(compilers.isSaturated());
  }

  /** Updates the prices for a batch, with or without the surcharge of a warm-up. */
  void startBatch(boolean surcharge) {
    long begun = threadTime();
    prices.update(codeCache.get(), time.compiling(), surcharge);
    pricedAt = System.nanoTime();
    savingFor = 0;
    long cost = 2 * (threadTime() - begun); // A second snapshot follows the batch.
    overhead = overhead == 0 ? cost / 2 : cost; // The first snapshot also loads classes.
  }

  /**
   * Charges a batch, with the compiled code that it has discarded.
   *
   * @param work the time that the agent and the JVM took for it
   * @param preferred whether it was for preferred code
   */
  void chargeBatch(Set<String> changed, long work, boolean preferred) {
    inVain = changed.isEmpty() ? 2 * creditForRandomCode() : 0;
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
    random.charge(System.nanoTime(), preferred ? 0 : cost + discarded);
  }
}
