package dev.redflag.detectors.fasttrack;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.hot.HotSites;
import dev.redflag.runtime.race.Races;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.ref.WeakReference;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The fields that a thread has just taken over from their owners. An owner's plain store can become
 * visible only after the new owner's check, so the new owner looks at the words again: after a few
 * more take-overs, and at the latest before it releases or ends.
 *
 * <p>Until that release, no access of another thread can be ordered after the new owner's. So each
 * conflicting word that the new owner did not know at the time is a real race.
 */
@NullMarked
final class SecondLooks implements Runnable {
  private static final int CAPACITY = 8;

  /** The field's object is weakly held, so that a look never keeps it alive. */
  private static final class Look extends WeakReference<Object> {
    final VectorClock clock;
    final long slot;
    final int site;
    final boolean write;

    Look(Object target, VectorClock clock, long slot, int site, boolean write) {
      super(target);
      this.clock = clock;
      this.slot = slot;
      this.site = site;
      this.write = write;
    }
  }

  private record Race(int site, boolean write, long earlier, boolean isEarlierWrite) {}

  private final ThreadState thread;

  private final @Nullable Look[] ring = new Look[CAPACITY];

  /** The looks since the last release, modulo twice the capacity once the ring is full. */
  private int count;

  /** A race that was found at a point where no report can be made. */
  private @Nullable Race unreported;

  private SecondLooks(ThreadState thread) {
    this.thread = thread;
  }

  /** Follows an access that has been recorded without a race, given the words that it found. */
  @ForceInline
  static void add(
      ThreadState t, Object target, long slot, int site, boolean write, long w, long r) {
    long latest = r == Epoch.NONE ? w : r;
    if (HotSites.ON
        && latest != Epoch.NONE
        && !Epoch.isShared(latest)
        && Epoch.thread(latest) != t.number) {
      add(t, target, slot, site, write);
    }
  }

  @DontInline
  private static void add(ThreadState t, Object target, long slot, int site, boolean write) {
    if (t.beforeRelease == null) {
      t.beforeRelease = new SecondLooks(t);
    }
    SecondLooks own = (SecondLooks) t.beforeRelease;
    int i = own.count & (CAPACITY - 1);
    own.check(i);
    own.ring[i] = new Look(target, t.clock, slot, site, write);
    own.count = own.count < 2 * CAPACITY - 1 ? own.count + 1 : CAPACITY;

    own.reportIfSafe();
  }

  /** Takes all looks that are due before the thread publishes its epoch. */
  @Override
  public void run() {
    for (int i = 0; i < Math.min(count, CAPACITY); i++) {
      check(i);
    }
    count = 0;
    reportIfSafe();
  }

  /** Takes the last looks of a thread that ends, and reports what it has not reported yet. */
  @SuppressWarnings("ReferenceEquality")
  static void onEnd(ThreadState t) {
    if (t.beforeRelease instanceof SecondLooks own) {
      own.run();
      Race race = own.unreported;
      if (race != null && t.thread == Thread.currentThread()) {
        own.report(race);
      }
    }
  }

  @ForceInline
  private void check(int i) {
    Look look = ring[i];
    ring[i] = null;
    Object target = look == null ? null : look.get();
    if (look == null || target == null) {
      return;
    }
    long w = ShadowWords.writeWord(target, look.slot);
    long r = ShadowWords.readWord(target, look.slot);
    if (isUnchecked(look, w)) {
      unreported = new Race(look.site, look.write, w, true);
    } else if (isUnchecked(look, r) && look.write) {
      unreported = new Race(look.site, true, r, false);
    } else if (isUnchecked(look, r)) {
      readAgain(target, look); // The former owner's read has replaced this thread's.
    }
  }

  /**
   * Returns true for a concurrent access at a hot site. Reporting it would have cooled the site.
   */
  @ForceInline
  private boolean isUnchecked(Look look, long word) {
    int other = Epoch.thread(word);
    return other != thread.number
        && !Epoch.isShared(word)
        && Epoch.clock(word) > look.clock.get(other)
        && HotSites.isHot(Epoch.site(word))
        && thread.publishedAhead != thread.epoch;
  }

  @DontInline
  private void readAgain(Object target, Look look) {
    boolean outer = thread.enterRuntime(); // This is no place for the read's stack trace.
    try {
      if (SingleAccesses.read(thread, target, look.slot, target, look.site, null)) {
        unreported = new Race(look.site, false, thread.prior.word, thread.prior.write);
      }
    } finally {
      thread.inRuntime = outer;
    }
  }

  /** A report takes locks, so it waits while the thread is inside a synchronizer of the JDK. */
  @ForceInline
  private void reportIfSafe() {
    Race race = unreported;
    if (race != null) {
      thread.prior.set(race.earlier(), race.isEarlierWrite());
      if (!thread.inRuntime && thread.writing == null && thread.muted == 0) {
        report(race);
      }
    }
  }

  @DontInline
  private void report(Race race) {
    unreported = null;
    HotSites.cool(race.site(), race.earlier());
    boolean outer = thread.inRuntime;
    thread.inRuntime = false;
    thread.reportsLate = true;
    try {
      Races.field(thread, race.site(), race.write());
    } finally {
      thread.reportsLate = false;
      thread.inRuntime = outer;
    }
  }
}
