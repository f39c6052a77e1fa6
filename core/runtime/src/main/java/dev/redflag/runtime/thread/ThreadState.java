package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.FrozenWord;
import dev.redflag.runtime.clock.ReaderMark;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.ArrayCache;
import dev.redflag.runtime.shadow.Permit;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.CellCache;
import dev.redflag.runtime.sync.SyncCache;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.sync.SyncTable;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;

/**
 * The shadow of a thread: its number, its clock and what it is doing.
 *
 * <p>Owned by its thread: every field is read and written by that thread alone, unless the field
 * says otherwise. A state is handed to a new thread through {@code Thread.start}, and its last
 * clock to the joiners through the registry of threads.
 *
 * <p>Invariant: {@link #clock} (the vector clock) holds this thread's own entry as of its last
 * tick; it is less than the clock in {@link #epoch}: what was accessed in the present epoch is not
 * yet published to anyone.
 */
public final class ThreadState {
  private static final SerialNumbers SERIALS = new SerialNumbers();

  /** Gives every state a number of its own. */
  private static final class SerialNumbers {
    private static final long LAST = Memory.offset(SerialNumbers.class, "last");

    @SuppressWarnings("unused") // through LAST
    private volatile int last;

    int next() {
      int next;
      do {
        next = Memory.U.getAndAddInt(this, LAST, 1) + 1;
      } while (next == 0); // which stands for nobody
      return next;
    }
  }

  /**
   * The thread; null in a replay. Final, hence readable by all. Stable, so that the array checks of
   * other threads do not load it from the main thread's state, whose cache line keeps changing.
   */
  @Stable public final Thread thread;

  /** Tells this state from all others, also from those that have its {@link #number} later. */
  final int serial = SERIALS.next();

  /** Number among the living threads, 0 to {@link Epoch#MAX_THREAD}; changes when it runs out. */
  public int number;

  /** Whether other living threads have the same number, since all are taken. */
  public boolean sharesNumber;

  /** The present epoch, site bits zero. Read by the hooks' fast path. */
  public long epoch;

  /** The thread is alone, and no recorded access can race with it. */
  public static final long CHECKS_NONE = 0;

  /** The thread is alone, and checks only the locations that have a history. */
  public static final long CHECKS_HISTORY = 1;

  /** The thread checks every access, and is finding out whether it is alone. */
  public static final long REVIEWING = 2;

  /** The thread checks every access. */
  public static final long CHECKS_ALL = 3;

  private static final long CHECKS = Memory.offset(ThreadState.class, "checks");

  /** One of the four values above. Any thread may set it; the hooks read it without a fence. */
  private long checks = CHECKS_ALL;

  /** The mark of the present epoch in the read word of a read-shared location, see ReaderMark. */
  private long readMark;

  /** The bits of a read word in which the mark lies. */
  private long readMarkMask;

  /** The place of the mark; threads that are made one after the other take turns. */
  private int place = serial & 1;

  /** How often another reader had that place. */
  private int conflicts;

  /** Conflicts after which a thread tries the other place. */
  private static final int MANY_CONFLICTS = 64;

  /** What this thread knows of all threads, itself as of its last tick. */
  public VectorClock clock;

  /** Whether a shadow was marked with the present epoch: a release must then tick. */
  public boolean epochUsed;

  /** The monitor that the thread waits on, released and not acquired again; else null. */
  public SyncObject waiting;

  /**
   * The monitor whose release was lost last, since the stack overflowed in it; else null. Read by
   * others.
   */
  public volatile SyncObject unreleased;

  /** The last epoch that was published before its end. Any thread may set it. */
  public volatile long publishedAhead;

  /** What the detector must do before this thread publishes a used epoch; null for nothing. */
  public Runnable beforeRelease;

  /** Nesting of muted JDK methods and of the runtime's own work: hooks in JDK methods pass. */
  public int muted;

  /** True while Redflag's own code runs, so that hooks do nothing. See {@link #enterRuntime}. */
  public boolean inRuntime;

  /** Class initialisations whose end this thread has acquired, a bit a class number. */
  public long[] initialised = EMPTY;

  /** Shadows of the arrays used last. */
  public final ArrayCache arrays = new ArrayCache();

  /** The state of the rules for hot sites. */
  public final HotState hot = new HotState();

  /** Stands for a table that a thread does not have yet. */
  public static final long[] EMPTY = {};

  /** The thread's {@link HotState#grantedPasses}, or none while it holds reads back. */
  public long[] passes = EMPTY;

  /** The thread's cache of its permits for chunks. */
  public Permit[] permits = HotState.NO_PERMITS;

  /** The thread's last read of each frozen location, by its ticket. Writers read it too. */
  public long[] frozenReads = EMPTY;

  /** The credit of {@link LateTracking}. Only RaceTrack spends it. */
  int trackingCredit = LateTracking.ALLOWANCE;

  /** When the thread runs, and what it skips. Other threads use it too. */
  public final Activity activity = new Activity();

  /** Stands for the state of each object whose accesses need no record; null until needed. */
  private TableShadow unrecordedState;

  /** The last clock of another thread that {@link #clock} is known to cover. */
  private VectorClock lastAcquired;

  /** The table of {@link CheckedRanges}. Other threads may clear its entries. */
  long[] checkedRanges = CheckedRanges.NONE;

  /** The bitmaps of {@link CheckedElements}, or null. Other threads may clear their epochs. */
  long[][] checkedElements;

  /** The table of {@link RacedRanges}, or null. */
  long[] racedRanges;

  /** The accesses to raced arrays that were checked before the thread got that table. */
  int racedAccesses;

  /** The repeated element accesses that pass before the next search for a checked range. */
  int repetitionsUntilSearch = CheckedRanges.FIRST_DELAY;

  /** The epoch of the last fruitless search, and about how many repetitions that epoch has had. */
  long searchEpoch;

  long repetitionsInEpoch;

  /** Sync objects of the monitors taken last. */
  public final SyncCache monitors = new SyncCache(SyncTable.MONITORS);

  /** Sync objects of the locks, atomic variables and containers used last. */
  public final SyncCache objects = new SyncCache(SyncTable.OBJECTS);

  /** Sync objects of the elements of the atomic arrays used last. */
  public final CellCache cells = new CellCache();

  /** The atomic variable that this thread is updating now, its sync object locked; else null. */
  public SyncObject writing;

  /** Whether an access by handle took {@link #writing}. One that throws leaves it locked. */
  public boolean writingByHandle;

  /** The checked call on an atomic variable that is under way; null if there is none. */
  public AtomicCall atomicCall;

  /** Null until the thread accesses a memory segment. */
  SegmentAccess segmentAccess;

  /** Details of the race that the detector has just found in this thread. */
  public final PriorAccess prior = new PriorAccess();

  /** The JDK methods with rules that this thread is inside of. */
  public final CallStack calls = new CallStack();

  /** The JDK model's state between two hooks. */
  public final JdkCallState jdk = new JdkCallState();

  /** Reads that are held back until a stamp is validated; null outside of such a section. */
  public HeldReads heldReads;

  /**
   * Holds a read back, where it is in an optimistic section; false where it must be checked now.
   * Each precise detector asks first, and so does a recorder.
   */
  public boolean holdsBack(Object base, long slot, Object side, int site) {
    HeldReads held = heldReads;
    return held != null && held.hold(base, slot, side, site);
  }

  /**
   * Whether the access that is being reported was made a while ago, further down in this thread.
   */
  public boolean reportsLate;

  /** The locks held now, for reports and for lockset detectors. */
  public final LocksHeld locks = new LocksHeld();

  /**
   * Call chains of recent accesses, from which the earlier stack of a race is taken. Read by all.
   */
  public History history;

  /** Where a detector keeps what it needs of this thread; its own class. */
  public Object detectorState;

  /**
   * In the object layout, the state word of an object that only this thread has accessed. The
   * detector sets it, so that its fast path need not load {@link #detectorState}.
   */
  public long creatorState = -1;

  /** The state word of an object that this thread has taken over since its last release. */
  public long ownerState = -1;

  /** The thread's id as the JVM numbers it (the field, not the method, which can be overridden). */
  public final long id;

  /** Whether this is a virtual thread. */
  public final boolean virtual;

  /**
   * Makes the state of a thread that starts with what {@code inherited} knows.
   *
   * @param thread the thread; null in a replay
   * @param id the thread's id as the JVM numbers it
   * @param name the thread's name
   * @param number its number among the living threads
   * @param ownClock the clock of its first epoch; more than its own entry in {@code inherited}
   * @param inherited what it knows from the start
   */
  public ThreadState(
      Thread thread, long id, String name, int number, int ownClock, VectorClock inherited) {
    this.thread = thread;
    this.id = id;
    this.number = number;
    begin(Epoch.of(number, ownClock));

    this.clock = inherited;
    this.history = new History(name, ownClock, null);
    this.virtual = thread != null && Memory.isVirtual(thread);
  }

  /**
   * Makes the hooks ignore this thread, and returns the previous value of {@link #inRuntime}. Use
   * it in exactly this form:
   *
   * <pre>{@code
   * boolean outer = t.enterRuntime();
   * try {
   *   ...
   * } finally {
   *   t.inRuntime = outer;
   * }
   * }</pre>
   *
   * <p>There is deliberately no method for leaving. A call in the {@code finally} block could
   * overflow the stack, and the thread would then stay unchecked forever. A field store cannot
   * fail. If the call of this method overflows the stack, the flag is still unchanged.
   */
  @ForceInline
  public boolean enterRuntime() {
    boolean outer = inRuntime;
    inRuntime = true;
    return outer;
  }

  /** The thread's name as it is now; its history takes it over. Called by the thread only. */
  public String name() {
    String now = thread == null ? null : thread.getName();
    if (now != null && !now.isEmpty()) {
      history.threadName = now;
    }
    return history.threadName;
  }

  /** From now on this is the thread's epoch. */
  void begin(long present) {
    epoch = present;
    takePlace();
  }

  /** Sets which accesses the thread checks, with volatile semantics. */
  public void setChecks(long value) {
    if (Memory.U.getLongVolatile(this, CHECKS) != value) {
      Memory.U.putLongVolatile(this, CHECKS, value);
    }
  }

  /** Sets which accesses the thread checks, if the value is still {@link #REVIEWING}. */
  public void finishReview(long value) {
    Memory.U.compareAndSetLong(this, CHECKS, REVIEWING, value);
  }

  /** Returns true if the thread is alone, and no recorded access can race with it. */
  @ForceInline
  public boolean ignoresHistory() {
    return checks == CHECKS_NONE;
  }

  /** Returns true if the thread {@link #ignoresHistory}, and a field has no recorded write. */
  @ForceInline
  public boolean skipsWrite(long written) {
    return (written | checks) == 0;
  }

  /**
   * Returns the last epoch in which the thread may have recorded an access. Another thread may call
   * it after it has seen {@link Activity#parked}, which publishes the fields.
   */
  public long lastUsedEpoch() {
    long present = epoch;
    if (epochUsed) {
      return present;
    }
    return Epoch.clock(present) > history.firstClock ? present - 1 : Epoch.NONE;
  }

  /** Returns true if the thread works alone. */
  @ForceInline
  public boolean isAlone() {
    return checks < REVIEWING;
  }

  /** Returns true if the thread is alone, and the shadow words of a field hold no access. */
  @ForceInline
  public boolean skips(long written, long read) {
    return (written | read | (checks >> 1)) == 0;
  }

  /**
   * Returns a stand-in for the shadow of a JDK object whose access is skipped. The thread has
   * written it in its current epoch, so that every check finds it redundant.
   */
  public TableShadow unrecordedState() {
    if (unrecordedState == null) {
      unrecordedState = TableShadow.detached(1, TableShadow.Holds.STATICS);
    }
    if (unrecordedState.base(0) instanceof long[] words) { // prediction keeps references instead
      words[0] = creatorState == -1 ? epoch : creatorState;
    }
    return unrecordedState;
  }

  private void takePlace() {
    readMark = ReaderMark.of(epoch, place);
    readMarkMask = ReaderMark.mask(place) | Long.MIN_VALUE; // A FrozenWord has no marks.
  }

  /**
   * Whether a word is of this thread's present epoch: then the thread has made that access, and
   * whoever came since was found to race with it.
   */
  @ForceInline
  public boolean isPresent(long word) {
    return (word ^ epoch) << Epoch.SITE_BITS == 0;
  }

  /**
   * Whether the words of a location tell of an access that stands for a read now: {@link
   * #isPresent} of either, the thread's mark, or its frozen read.
   */
  @ForceInline
  public boolean hasRead(long written, long read) {
    return isPresent(read)
        || isPresent(written)
        || ((read ^ readMark) & readMarkMask) == 0
        || hasReadFrozen(read);
  }

  /**
   * The inlined test of a field's read: {@link #hasRead} without frozen reads, or {@link #skips}.
   * It is written out, because each method that a hook calls takes from what HotSpot inlines of the
   * program.
   */
  @ForceInline
  public boolean skipsRead(long written, long read) {
    return (read ^ epoch) << Epoch.SITE_BITS == 0
        || skips(written, read)
        || (written ^ epoch) << Epoch.SITE_BITS == 0
        || ((read ^ readMark) & readMarkMask) == 0;
  }

  /** Returns true if a location is frozen, and the thread has read it in its present epoch. */
  @ForceInline
  public boolean hasReadFrozen(long read) {
    long[] plane = frozenReads;
    int ticket = FrozenWord.ticket(read);
    return FrozenWord.isFrozen(read) && ticket < plane.length && isPresent(plane[ticket]);
  }

  /** Makes the thread work for a test. In another test, it takes its first stack traces again. */
  public void workFor(Work work) {
    if (history.workFor(work)) {
      revokePasses();
    }
  }

  /** Takes all passes for hot sites from this thread. Any thread may call it. */
  public void revokePasses() {
    hot.grantedPasses = EMPTY;
    passes = EMPTY;
  }

  /**
   * The read word of a shared location with this thread's mark; as it is where the thread has none,
   * or its place is taken by a thread whose read is not known to have happened before.
   */
  public long marked(long readWord) {
    if (number > ReaderMark.MAX_NUMBER || FrozenWord.isFrozen(readWord)) {
      return readWord;
    }
    if (!isFree(readWord, place)) {
      if (++conflicts < MANY_CONFLICTS || !isFree(readWord, place ^ 1)) {
        return readWord;
      }
      conflicts = 0;
      place ^= 1;
      takePlace();
    }
    return readWord & ~readMarkMask | readMark;
  }

  /** Whether a shared location's read word has a mark of this thread's number, of any epoch. */
  public boolean hadMark(long readWord) {
    long holder = ReaderMark.holder(readWord, place);
    return holder != Epoch.NONE && Epoch.thread(holder) == number;
  }

  private boolean isFree(long readWord, int at) {
    long holder = ReaderMark.holder(readWord, at);
    return holder == Epoch.NONE || knows(holder);
  }

  /** Returns true if a word is of another thread, which may have had this thread's id before. */
  public boolean isOfOther(long word) {
    return Epoch.clock(word) != 0
        && word != Epoch.LOCKED
        && (Epoch.thread(word) != number || Epoch.clock(word) < history.firstClock);
  }

  /** Whether the access of {@code word} happened before this thread's present. */
  public boolean knows(long word) {
    int other = Epoch.thread(word);
    return other == number || Epoch.clock(word) <= clock.get(other);
  }

  /**
   * The clock to publish at a release. Ticks first where the present epoch was used, so that what
   * follows is told apart from what is published now; where it was not, nothing is allocated.
   */
  public VectorClock releaseClock() {
    if (epochUsed) {
      if (beforeRelease != null) {
        beforeRelease.run();
      }
      int ended = Epoch.clock(epoch);
      clock = clock.with(number, ended, serial);
      if (ended < Epoch.MAX_CLOCK) {
        begin(epoch + 1);
        epochUsed = false;
      } else {
        epochUsed = false;
        permits = HotState.NO_PERMITS;
        Threads.renumber(this);
      }
    }
    return clock;
  }

  /**
   * What the thread has done and knows, its present epoch included. May be called by another
   * thread, and then is no older than what that thread has learned of this one.
   */
  public VectorClock presentClock() {
    publishedAhead = epoch;
    return clock.with(number, Epoch.clock(epoch));
  }

  /**
   * The same, to be published before the epoch has ended: it ends at the next release, used or not.
   */
  public VectorClock tellAhead() {
    if (beforeRelease != null) {
      beforeRelease.run();
    }
    epochUsed = true;
    return presentClock();
  }

  /** Whether a clock is this thread's own, as it was once: it knows all that the clock says. */
  public boolean made(VectorClock released) {
    return released.maker() == serial;
  }

  /** Returns true if acquiring a clock, which may be null, is known to change nothing. */
  @ForceInline
  public boolean covers(VectorClock released) {
    return released == null
        || released == clock
        || released == lastAcquired
        || released.maker() == serial;
  }

  /** Returns true if a release would publish exactly this clock, and change nothing else. */
  @ForceInline
  public boolean hasPublished(VectorClock released) {
    return released == clock && !epochUsed;
  }

  /** Returns true if the thread has neither learned nor published anything since it had a clock. */
  public boolean isClock(VectorClock earlier) {
    return clock == earlier;
  }

  /** Makes {@link #covers} false for a clock of another thread, although that clock is known. */
  void uncover(VectorClock released) {
    restoreClock(isClock(released) ? released.madeBy(serial) : clock);
  }

  /** Undoes the acquires since the thread had an earlier clock. */
  public void restoreClock(VectorClock earlier) {
    clock = earlier;
    lastAcquired = null;
  }

  /** Takes in what a release published; free where this thread released it. */
  public void acquireClock(VectorClock released) {
    if (!covers(released)) {
      VectorClock joined = clock.join(released, serial);
      if (joined == clock) {
        lastAcquired = released;
      } else {
        clock = joined;
      }
      if (sharesNumber) {
        stepAhead();
      }
    }
  }

  /** Keeps the own entry below the epoch, where another thread with this number drove it up. */
  private void stepAhead() {
    int known = clock.get(number);
    if (known >= Epoch.clock(epoch)) {
      begin(Epoch.of(number, Math.min(known + 1, Epoch.MAX_CLOCK)));
      epochUsed = false;
    }
  }

  @Override
  public String toString() {
    return history.threadName + " " + number + "@" + Epoch.clock(epoch) + " " + clock;
  }

  /** Returns the present epoch, and makes the thread's next release publish it. */
  public long useEpoch() {
    epochUsed = true;
    return epoch;
  }
}
