package dev.redflag.runtime.race;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.race.RaceRecord.AccessRecord;
import dev.redflag.runtime.site.Site;
import dev.redflag.runtime.site.Sites;
import dev.redflag.runtime.thread.CallChain;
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

  /** The access that a thread is making. It can be described later, in any thread. */
  static final class Current {
    final boolean write;
    final Values.Seen seen;
    private final Site site;
    private final CallChain chain = new CallChain();
    private final boolean late;
    private final History history;
    private final String thread;
    private final String[] locks;
    private final @Nullable String synchronization;

    Current(ThreadState t, @Nullable Site site, boolean write, Values.Seen seen) {
      if (site == null) {
        throw new IllegalStateException("an access has no site");
      }
      this.site = site;
      this.write = write;
      this.seen = seen;
      late = t.reportsLate;
      history = t.history;
      thread = t.name();
      locks = Stacks.locks(t);
      synchronization = t.prior.proved ? history.lastSync.describeAcquire() : null;
    }

    AccessRecord describe() {
      StackTraceElement[] frames = chain.frames();
      StackTraceElement[] stack =
          late ? Stacks.from(frames, site.frame()) : Stacks.at(site, frames);
      if (stack == null) {
        stack = frames;
      }
      return new AccessRecord(
          write,
          site,
          thread,
          creation(history),
          stack,
          !late || stack.length > 1,
          locks,
          site.operation(),
          synchronization,
          seen.value(),
          seen.replaced());
    }
  }

  /**
   * The earlier access of a race, as far as its thread's history still has it. It can be described
   * later, in any thread.
   */
  static final class Earlier {
    /** The test that its thread worked for, if that is known. */
    final @Nullable Work work;

    private final int number;
    private final @Nullable Site site;
    private final boolean write;
    private final @Nullable History history;
    private final History.@Nullable Entry entry;
    private final boolean isOfOtherObject;
    private final String thread;
    private final Values.Seen seen;
    private final @Nullable String synchronization;

    /**
     * Looks the access up.
     *
     * @param object the identity hash of the racing object; 0 if it is not known
     */
    Earlier(PriorAccess prior, int object, @Nullable Object holder, int index) {
      number = Epoch.site(prior.word);
      site = Sites.site(number);
      write = prior.write;
      history = Histories.find(prior.word);
      entry = history == null ? null : history.find(prior.word, object);
      isOfOtherObject = entry != null && entry.isOfOtherObject(object);
      work = workOf(history, entry);
      thread = history == null ? "unknown" : history.threadName;
      seen = entry == null ? Values.Seen.NOTHING : Values.remembered(entry, holder, index);
      synchronization =
          prior.proved && history != null ? history.lastSync.describeRelease(prior.word) : null;
    }

    /** Returns whether the history has an entry for this very access. */
    boolean isRemembered() {
      return entry != null && !isOfOtherObject;
    }

    /**
     * Returns true if the access wrote a long or double that one of the two threads had seen there
     * last. A hook that follows the write cannot see what it has replaced.
     */
    boolean rewroteValue(Current current) {
      String value = seen.value();
      boolean wide =
          site != null && ("J".equals(site.descriptor()) || "D".equals(site.descriptor()));
      if (!write || !wide || value == null || entry == null || history == null) {
        return false;
      }
      History.Entry last = current.history.latestBefore(entry, history.latestBefore(entry, null));
      return last != null && value.equals(last.value());
    }

    boolean hasWholeStack() {
      return !isOfOtherObject && stackOf(site, entry) != null;
    }

    AccessRecord describe() {
      StackTraceElement[] stack = stackOf(site, entry);
      boolean isOfEpoch = stack != null;
      boolean whole = isOfEpoch && !isOfOtherObject;
      if (!isOfEpoch && history != null) {
        stack = stackOf(site, history.latestAt(number));
      }
      if (stack == null) {
        stack = site == null ? NO_STACK : new StackTraceElement[] {site.frame()};
      }
      return new AccessRecord(
          write,
          site,
          thread,
          creation(history),
          stack,
          whole,
          isOfEpoch && entry != null ? entry.locks : null,
          site == null ? null : site.operation(),
          synchronization,
          whole ? seen.value() : null,
          whole ? seen.replaced() : null);
    }
  }

  /** Returns the stack trace of a history entry, if it has one that passes through the site. */
  private static StackTraceElement @Nullable [] stackOf(
      @Nullable Site site, History.@Nullable Entry entry) {
    StackTraceElement[] chain = entry == null ? null : entry.stack();
    return (chain == null || site == null) ? chain : Stacks.at(site, chain);
  }

  private static @Nullable Work workOf(@Nullable History history, History.@Nullable Entry entry) {
    if (history == null) {
      return null;
    }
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
}
