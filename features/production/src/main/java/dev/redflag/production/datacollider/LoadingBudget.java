package dev.redflag.production.datacollider;

import dev.redflag.text.Plural;
import org.jspecify.annotations.NullMarked;

/**
 * Decides which classes get hooks as they load. In any minute they may cost the part of the budget
 * that is for instrumentation. A start needs it in advance, so the rotation waits until it is
 * repaid.
 *
 * <p>The prices are estimates, because most of a class's cost arises later, when its hooks run and
 * are compiled. They include the work of the JIT compilers. Times are in nanoseconds. Thread-safe.
 */
@NullMarked
final class LoadingBudget {
  private static final long WEAVING_NANOS_PER_BYTE = 400;
  private static final long CACHED_NANOS_PER_BYTE = 40;
  private static final long NANOS_PER_SITE = 130_000;

  /** Dependencies leave this part to the project's classes, which usually load after them. */
  private static final double PROJECT_RESERVE = 0.25;

  private final Account account;
  private long uncharged;
  private long admitted;
  private long refused;

  /** Starts with the share of the time that the option {@code budget} allows. */
  LoadingBudget(double share, long start) {
    account = new Account(share * BatchBudget.INSTRUMENTATION, start);
  }

  /** Returns true if another class may get hooks, and counts the answer. */
  synchronized boolean tryAdmit(long now, boolean isProject) {
    if (account.leftInMinute(now) > (isProject ? 0 : PROJECT_RESERVE * account.limit())) {
      admitted++;
      return true;
    }
    refused++;
    return false;
  }

  /** Charges a class file of some bytes that has got hooks at some sites. */
  synchronized void charge(long now, int bytes, boolean wasCached, int sites) {
    long perByte = wasCached ? CACHED_NANOS_PER_BYTE : WEAVING_NANOS_PER_BYTE;
    long cost = (bytes * perByte) + (sites * NANOS_PER_SITE);
    account.charge(now, cost);
    uncharged += cost;
  }

  /** Returns the cost that has arisen since the last call. */
  synchronized long takeCost() {
    long cost = uncharged;
    uncharged = 0;
    return cost;
  }

  /** Returns a sentence about the classes that were watched from their loading. */
  synchronized String describe() {
    String all = Plural.of(admitted + refused, "class");
    return refused == 0
        ? "The budget covered " + all + " from the start."
        : "The budget covered "
            + admitted
            + " of "
            + all
            + " from the start; the others wait for the rotation. To choose them, use the option 'includes'.";
  }
}
