package dev.redflag.production.datacollider;

import dev.redflag.agent.lifecycle.JvmTime;
import dev.redflag.production.runtime.datacollider.Collider;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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

  /** What it costs to watch one access for near misses. */
  private static final long WATCH_NANOS = 60;

  /** The part of the account for which lasting sites may be watched. */
  private static final double WATCHING = 0.1;

  /** How long the executions of the hooks are counted at a time. */
  private static final long COUNTING_MILLIS = 10;

  /** A batch waits for this many times the cost of preparing it. */
  private static final int WORTHWHILE = 3;

  private final Collider collider;
  private final Supplier<CodeCache> codeCache;
  private final Account account;

  private final ClassPrices prices;
  private final ProgramLoad load;
  private final HookCost hooks = new HookCost();
  private final JvmTime time = new JvmTime();

  private long lastCharge;
  private long watched;
  private long passes;
  private long countingTime;
  private @Nullable Recompilation recompilation;
  private long pricedAt;

  private boolean hadBatch;
  private boolean flushed;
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

    account = new Account(share * INSTRUMENTATION, start);
    load = new ProgramLoad(start, time.ofProcess(), time.compiling());
    lastCharge = start;
  }

  /** Returns the processor time of the current thread. */
  long threadTime() {
    return time.ofThisThread();
  }

  ClassPrices prices() {
    return prices;
  }

  /** Blocks for a moment, to count how often the hooks run. */
  void measureHooks() throws InterruptedException {
    long begun = System.nanoTime();
    passes += collider.countPasses(COUNTING_MILLIS);
    countingTime += System.nanoTime() - begun;
    hooks.learn(passes, countingTime);
  }

  /**
   * Charges the hooks and the compilers since the last call, and the income that the program has
   * not earned.
   */
  void chargeElapsed() {
    long now = System.nanoTime();
    long compiling = time.compiling();
    load.update(now, time.ofProcess() - threadTime(), compiling);
    account.forfeit(now, (long) ((1 - load.income()) * (now - lastCharge)));
    long newlyWatched = Math.max(0, collider.nearMisses().watched() - watched);
    long inHooks = (long) (hooks.share() * (now - lastCharge)) + WATCH_NANOS * newlyWatched;
    watched += newlyWatched;
    lastCharge = now;
    collider.costs().addHooks(inHooks);
    charge(inHooks);
    if (recompilation != null) {
      long cost = recompilation.takeCost(now, compiling);
      recompilation = recompilation.isOver(now, load.areCompilersQuiet()) ? null : recompilation;
      collider.costs().addRecompilation(cost);
      charge(flushed ? 0 : cost);
    }
  }

  /** Returns how many executions of lasting sites may be watched in a period. */
  long watchableIn(long period) {
    return (long) (WATCHING * account.limit() * period / Account.MINUTE / WATCH_NANOS);
  }

  /** Charges the agent's work outside a batch. */
  void chargeWork(long nanos) {
    collider.costs().addInstrumentation(nanos);
    charge(nanos);
  }

  private void charge(long nanos) {
    account.charge(System.nanoTime(), nanos);
  }

  boolean isInDebt() {
    return account.credit(System.nanoTime()) < 0;
  }

  boolean isDeepInDebt() {
    return account.credit(System.nanoTime()) < -account.limit() / 2;
  }

  /** Returns true if the sites that have fired may fire again at the full rate. */
  boolean affordsMorePauses() {
    return !isInDebt() && !load.isWarmingUp();
  }

  /**
   * Returns what a batch may spend on preferred code. The first one gets an advance, because a
   * single running class may cost more than a short run earns.
   */
  long credit() {
    long now = System.nanoTime();
    long advance = needsAdvance() ? (long) (load.income() * account.advance(now)) : Long.MIN_VALUE;
    return Math.max(account.credit(now), advance);
  }

  /**
   * Returns what the users of a failed collection may cost. They may borrow two minutes of the
   * whole budget.
   */
  long creditAfterFailure() {
    return account.credit(System.nanoTime()) + (long) (2 * account.limit() / INSTRUMENTATION);
  }

  /** Returns true if so much credit is unused that cold code need not leave it to running code. */
  boolean isCreditFull() {
    return account.credit(System.nanoTime()) > account.limit() * 3 / 4;
  }

  private boolean needsAdvance() {
    return !hadBatch || collider.sampled() == 0;
  }

  /** Returns true if a batch may follow a failure now. It only waits for the end of a warm-up. */
  boolean affordsBatchAfterFailure() {
    return !load.isWarmingUp() && creditAfterFailure() > account.limit();
  }

  /** Returns what a batch may spend on other code, which waits while preferred code does. */
  long creditForRandomCode() {
    return (savingFor == 0 || collider.sampled() == 0) ? credit() : 0;
  }

  /**
   * A batch also waits until the compilers are quiet, and the previous one has been charged in
   * full. A run without any hooks, as after an attach, cannot wait for that.
   */
  boolean affordsBatch() {
    if (collider.sampled() > 0 && (recompilation != null || !load.areCompilersQuiet())) {
      return false;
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
   * Returns the credit that removing hooks waits for. It must be reachable, because they cost too.
   */
  long priceOfRemoval(Set<String> classes) {
    return Math.min(prices.of(classes), (long) (account.limit() * load.income() / 2));
  }

  /** Forgets how often the hooks ran, because they have changed. */
  void onHooksChanged() {
    hooks.woven(passes, countingTime);
  }

  /** Updates the prices for a batch. */
  void startBatch() {
    long begun = threadTime();
    prices.update(codeCache.get(), time.compiling());
    pricedAt = System.nanoTime();
    savingFor = 0;
    long cost = 2 * (threadTime() - begun); // A second snapshot follows the batch.
    overhead = overhead == 0 ? cost / 2 : cost; // The first snapshot also loads classes.
  }

  /**
   * Charges a batch, and starts to measure the recompilation that it causes.
   *
   * @param work the time that the agent and the JVM took for it
   */
  void chargeBatch(Set<String> changed, long work) {
    inVain = changed.isEmpty() ? 2 * credit() : 0;

    long cost = work;
    if (changed.isEmpty()) {
      collider.costs().addInstrumentation(cost);
    } else {
      long begun = threadTime();
      CodeCache after = codeCache.get();
      // Some JVMs discard everything at the first retransformation after an attach, whatever the
      // classes. That cost is shown, but no choice could avoid it, and it is not repaid.
      flushed = !hadBatch && prices.isFlushed(after);
      hadBatch = true;
      prices.learn(flushed ? Set.of() : changed, after);

      cost += threadTime() - begun;
      collider.costs().addBatch(changed.size(), cost);
      recompilation = new Recompilation(System.nanoTime(), time.compiling(), load.compilerShare());
      onHooksChanged();
    }
    charge(cost);
  }
}
