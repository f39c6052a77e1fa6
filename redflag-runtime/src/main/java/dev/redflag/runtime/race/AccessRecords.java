package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.Histories;
import dev.redflag.runtime.thread.History;
import dev.redflag.runtime.thread.PriorAccess;
import dev.redflag.runtime.thread.ThreadState;
import dev.redflag.runtime.thread.Work;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds the description of each access of a race from the threads' states and histories. */
@NullMarked
final class AccessRecords {
  private static final StackTraceElement[] NO_STACK = {};

  private AccessRecords() {}

  /** Describes the access that the thread is making. */
  static AccessRecord current(ThreadState t, int site, boolean write, Values.Seen seen) {
    Site place = Sites.site(site);
    if (place == null) {
      throw new IllegalStateException("an access has no site");
    }
    StackTraceElement[] stack = Stacks.current();
    boolean whole = true;
    if (t.reportsLate) {
      stack = Stacks.from(stack, place.frame());
      whole = stack.length > 1;
    } else {
      stack = place.complete(stack);
    }
    return new AccessRecord(
        write,
        place,
        t.name(),
        creation(t.history),
        stack,
        whole,
        Stacks.locks(t),
        operation(site),
        t.prior.proved ? t.history.lastSync.describeAcquire() : null,
        seen.value(),
        seen.replaced());
  }

  /** Describes the earlier access of a race, as far as its thread's history still has it. */
  static AccessRecord earlier(PriorAccess prior, @Nullable Object holder, int index) {
    int number = Epoch.site(prior.word);
    Site site = Sites.site(number);
    History history = Histories.find(prior.word);
    History.Entry entry = history == null ? null : history.find(prior.word);
    StackTraceElement[] stack = stackOf(site, index, entry);
    boolean whole = stack != null;
    Values.Seen seen = whole ? Values.remembered(entry, holder, index) : Values.Seen.NOTHING;
    if (!whole && history != null) {
      stack = stackOf(site, index, history.latestAt(number));
    }
    if (stack == null) {
      stack = site == null ? NO_STACK : new StackTraceElement[] {site.frame()};
    } else if (site != null) {
      stack = site.complete(stack);
    }
    return new AccessRecord(
        prior.write,
        site,
        history == null ? "unknown" : history.threadName,
        creation(history),
        stack,
        whole,
        whole && entry != null ? entry.locks : null,
        operation(number),
        prior.proved && history != null ? history.lastSync.describeRelease(prior.word) : null,
        seen.value(),
        seen.replaced());
  }

  /**
   * Returns the stack trace of a history entry. Returns null if there is none, or if it was taken
   * after the method that accessed an element had returned.
   */
  private static StackTraceElement @Nullable [] stackOf(
      @Nullable Site site, int index, History.@Nullable Entry entry) {
    StackTraceElement[] chain = entry == null ? null : entry.stack();
    boolean late =
        chain != null
            && index >= 0
            && site != null
            && site.complete(chain) == chain
            && Stacks.indexOf(chain, site.frame()) < 0;
    return late ? null : chain;
  }

  /** Returns the test that the thread of the earlier access worked for, if that is known. */
  static @Nullable Work earlierWork(PriorAccess prior) {
    History history = Histories.find(prior.word);
    if (history == null) {
      return null;
    }
    History.Entry entry = history.find(prior.word);
    if (entry != null) {
      return entry.work;
    }
    Work present = history.work; // a task or a test may have been another one at the access
    return present == null || present.isCertain() ? null : present;
  }

  /** Returns the stack trace at which a thread was started; it is empty if unknown. */
  static StackTraceElement[] creation(@Nullable History history) {
    StackTraceElement[] known = history == null ? null : history.creation();
    return known == null ? NO_STACK : known;
  }

  private static @Nullable String operation(int site) {
    Site s = Sites.site(site);
    return s == null ? null : s.operation();
  }
}
