package dev.redflag.agent.mode.datacollider;

import dev.redflag.agent.lifecycle.JvmTime;
import dev.redflag.detectors.datacollider.Collider;
import dev.redflag.runtime.mode.sampling.WaitBudget;
import org.jspecify.annotations.NullMarked;

/**
 * Accounts for what batches of retransformed classes cost: the retransformation, the recompilation
 * after it, and the hooks. All times are in nanoseconds. The caller serializes the calls.
 */
@NullMarked
final class BatchBudget {
  private final Collider collider;
  private final double share;
  private final long start;
  private final BatchSize batchSize;
  private final Recovery recovery = new Recovery();
  private final HookCost hooks = new HookCost();
  private final JvmTime time = new JvmTime();

  private long spent;
  private long spentBeforeBatch;
  private int classesInBatch;
  private long compilerTime = time.compiling();

  /** The share of the time in which the JVM compiled during a period without a batch. */
  private double usualCompilerShare;

  /** Whether the cost of the last batch is still being measured. */
  private boolean measuring;

  /** Creates an account for a share of the time since {@code start}, with one batch per period. */
  BatchBudget(Collider collider, double share, long start, long period) {
    this.collider = collider;
    this.share = share;
    this.start = start;
    this.batchSize = new BatchSize((long) (share * period));
  }

  /** Returns the processor time of the current thread. */
  long threadTime() {
    return time.ofThisThread();
  }

  /** Returns how many classes the next batch may change. */
  int maxClasses() {
    return batchSize.classes();
  }

  boolean isRecovering() {
    return recovery.isWatching();
  }

  /** Charges a period's hooks, and the time that its threads spent instrumenting new classes. */
  void chargePeriod(long duration, long loading) {
    long total = time.compiling();
    if (!measuring) {
      if (classesInBatch > 0) {
        batchSize.passed();
      }
      usualCompilerShare = (total - compilerTime) / (double) duration;
    } else if (!recovery.isWatching()) {
      finishMeasuring();
    }
    compilerTime = total;
    hooks.learn(collider.passes(), collider.waitedNanos());
    long inHooks = (long) (hooks.share() * duration);
    spent += inHooks + loading;
    collider.costs().addHooks(inHooks);
    collider.costs().addInstrumentation(loading);
  }

  /** Adapts the batch size to what the last batch has cost. */
  void finishMeasuring() {
    if (measuring) {
      batchSize.learn(classesInBatch, spent - spentBeforeBatch);
      measuring = false;
    }
  }

  /** Charges what the program has lost to recompilation since the last call. */
  void chargeRecovery() {
    long lost = recovery.look(System.nanoTime(), time.compiling());
    if (lost > 0) {
      spent += lost;
      collider.costs().addRecompilation(lost);
    }
  }

  boolean affordsBatch() {
    long elapsed = Math.max(WaitBudget.LEAST_NANOS, System.nanoTime() - start);
    long next = Math.max(batchSize.expected(), measuring ? spent - spentBeforeBatch : 0);
    return spent + next <= elapsed * share;
  }

  /** Returns whether the hooks alone take more than half of the share. */
  boolean areHooksTooExpensive() {
    return hooks.share() > share / 2;
  }

  /** Starts a batch. Its one-time preparation does not count toward the cost of later batches. */
  void startBatch(long preparation) {
    spentBeforeBatch = spent + preparation;
  }

  /** Charges a batch that changed some classes, of which {@code hot} were seen running. */
  void chargeBatch(int classes, int hot, long cost) {
    measuring = classes > 0;
    classesInBatch = classes;
    spent += cost;
    if (measuring) {
      collider.costs().addBatch(classes, cost);
      recovery.begin(hot, classes - hot, System.nanoTime(), time.compiling(), usualCompilerShare);
      hooks.woven(collider.passes(), collider.waitedNanos());
    }
  }
}
