package dev.redflag.production.runtime.datacollider;

import org.jspecify.annotations.NullMarked;

/** What the agent spends on adding and removing hooks, for statistics. Times are in nanoseconds. */
@NullMarked
public final class ReweavingCosts {
  /** All fields are guarded by this. */
  long batches;

  long changedClasses;
  long skippedClasses;
  long instrumentation;
  long recompilation;
  long hooks;

  ReweavingCosts() {}

  /** Adds a batch of retransformed classes. */
  public synchronized void addBatch(int classes, long nanos) {
    batches++;
    changedClasses += classes;
    instrumentation += nanos;
  }

  /** Adds time that threads spent instrumenting classes while loading them. */
  public synchronized void addInstrumentation(long nanos) {
    instrumentation += nanos;
  }

  /** Adds classes that were left unchanged because too many have the same name. */
  public synchronized void addSkipped(long classes) {
    skippedClasses += classes;
  }

  /** Adds time that the program lost until invalidated code was compiled again. */
  public synchronized void addRecompilation(long nanos) {
    recompilation += nanos;
  }

  /** Adds the estimated time that threads spent in hooks. */
  public synchronized void addHooks(long nanos) {
    hooks += nanos;
  }

  /** Returns a consistent copy. */
  synchronized ReweavingCosts copy() {
    ReweavingCosts copy = new ReweavingCosts();
    copy.batches = batches;
    copy.changedClasses = changedClasses;
    copy.skippedClasses = skippedClasses;
    copy.instrumentation = instrumentation;
    copy.recompilation = recompilation;
    copy.hooks = hooks;
    return copy;
  }
}
