package dev.redflag.production.runtime.datacollider;

import dev.redflag.production.runtime.sampling.ArmedSite;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * A site that looks for near misses. Threads update it without synchronization, because a lost
 * update only changes when they pause.
 */
@NullMarked
final class WatchedSite {

  final ArmedSite access;
  final int number;

  /** Whether the site retires when its credit is spent. Otherwise it waits for new credit. */
  final boolean fades;

  /** The executions that may still be watched, and those that were watched with this credit. */
  int credit;

  int executions;

  /** The other site of the latest near miss, or 0 if there was none. */
  int partner;

  /** Whether a near miss has not led to a pause yet. */
  boolean due;

  /**
   * Whether a collection of its class has failed, which stands for a near miss with each credit.
   */
  boolean suspected;

  int pauses;

  /** The executions that were counted to estimate the cost of the hooks. */
  int passes;

  WatchedSite(ArmedSite access, int number, boolean fades) {
    this.access = access;
    this.number = number;
    this.fades = fades;
  }

  String className() {
    return access.site.className();
  }

  boolean isCallIn(Set<String> classes) {
    return classes.contains(className()) && access.site.operation() != null;
  }
}
