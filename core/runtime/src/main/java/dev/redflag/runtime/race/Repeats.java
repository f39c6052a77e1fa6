package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.memory.StripedCounter;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.TestCase;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.work.Attribution;
import dev.redflag.runtime.work.RunningTests;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts the repetitions of one frequent race without a lock and without allocating. One repetition
 * in {@value #PERIOD} still goes to {@link Races}, which may then find a better stack trace.
 */
@NullMarked
final class Repeats {
  /** How often a race occurs before it gets a counter. */
  static final int FREQUENT = 1_000;

  private static final int PERIOD = 256;

  /** Read and written without synchronization. Entries have only final fields. */
  private static final @Nullable Entry[] TABLE = new Entry[1 << 10];

  private final StripedCounter stripes = new StripedCounter();

  /** Everything that must be unchanged for an occurrence to add nothing to its race's record. */
  private record Entry(
      int site,
      int priorSite,
      int reuses,
      int variable,
      boolean proved,
      int level,
      @Nullable TestCase test,
      Repeats counter) {}

  private static int index(int site, int priorSite, int variable) {
    return (((site * 31 + priorSite) * 31 + variable) * 0x9E3779B9) >>> 22;
  }

  private static @Nullable TestCase testOf(ThreadState t) {
    return RunningTests.haveStarted() ? Attribution.likelyTest(t) : null;
  }

  /**
   * Counts the race that the detector has just found, if it is a frequent one.
   *
   * @param variable a hash that distinguishes the variables that one site can access
   * @return false if the caller must record the race
   */
  @SuppressWarnings("ReferenceEquality")
  static boolean tryCount(ThreadState t, int site, int variable) {
    int priorSite = Epoch.site(t.prior.word);
    Entry known = TABLE[index(site, priorSite, variable)];
    if (known == null
        || known.site != site
        || known.priorSite != priorSite
        || known.variable != variable
        || known.proved != t.prior.proved
        || known.level != t.prior.level
        || known.reuses != Sites.reuses(site)
        || known.test != testOf(t)) {
      return false;
    }
    return known.counter.stripes.increment(t.number) % PERIOD != 0;
  }

  /** Makes this the counter of the race that the thread has just recorded. */
  void install(ThreadState t, int site, int variable) {
    int priorSite = Epoch.site(t.prior.word);
    TABLE[index(site, priorSite, variable)] =
        new Entry(
            site,
            priorSite,
            Sites.reuses(site),
            variable,
            t.prior.proved,
            t.prior.level,
            testOf(t),
            this);
  }

  /** Returns the number of repetitions that did not go to {@link Races}. */
  long count() {
    long sum = 0;
    for (int i = 0; i < StripedCounter.STRIPES; i++) {
      long count = stripes.get(i);
      sum += count - count / PERIOD;
    }
    return sum;
  }

  static void clear() {
    for (int i = 0; i < TABLE.length; i++) {
      TABLE[i] = null;
    }
  }
}
