package dev.redflag.runtime.thread;

import dev.redflag.runtime.clock.Epoch;
import java.util.Arrays;

/**
 * What is kept of a thread for reports, beyond its life: its name, where it was started, and the
 * call chains of some of its accesses, from which the earlier stack of a race is taken.
 *
 * <p>Written by its thread, read by any thread that found a race with it: an entry is published by
 * a volatile write.
 */
public final class History {
  /** Entries kept of one thread; the oldest is overwritten. */
  public static final int CAPACITY = HistorySize.entries();

  /** The thread's name when it was last looked at. */
  public volatile String threadName;

  /** The clock that the thread started with: older words of its number are of another thread. */
  final int firstClock;

  /** The history of the thread that had the number before, or null. */
  final History previous;

  /**
   * The test that the thread works for, or null. Written by the thread, and by its starter before
   * it runs.
   */
  public Work work;

  /** The test for which {@link #sampler} counts. Owned by the thread. */
  private TestCase lastTest;

  /** Where the thread was started; null where that was not seen. */
  private volatile Entry creation;

  private volatile Entry[] entries;
  private int cursor;
  private int added;

  /**
   * Whether the outermost code of the thread is the project's; null until needed. Owned by the
   * thread.
   */
  public Boolean runsProjectCode;

  /** How much of its allowance for traces beyond the budget the thread has used. */
  public int allowanceUsed;

  /** Decides which accesses are remembered. */
  public final StackSampler sampler = new StackSampler();

  /** The thread's last acquire and last release. */
  public final LastSynchronization lastSync = new LastSynchronization();

  /** One remembered access: its word (epoch and site), the call chain, and the locks held. */
  public static final class Entry {
    public final long word;

    /** The locks held, outermost first. */
    public final String[] locks;

    /** The test that the thread worked for, or null. */
    public final Work work;

    private final long nanos = System.nanoTime();

    /** A {@link CallChain}, or its frames once they were asked for; null when forgotten. */
    private volatile Object chain;

    /** Which location {@link #value} and {@link #replaced} are of; 0 where there are none. */
    private volatile int place;

    /** The identity hash of the accessed object; 0 if it is not known. */
    private volatile int object;

    private String value;
    private String replaced;

    Entry(long word, CallChain chain, String[] locks, Work work) {
      this.work = work;
      this.word = word;
      this.chain = chain;
      this.locks = locks;
    }

    /** The frames, innermost first; null where the entry was forgotten. */
    public StackTraceElement[] stack() {
      Object c = chain;
      if (c instanceof CallChain unnamed) {
        StackTraceElement[] frames = unnamed.frames();
        if (chain != null) { // else forgotten meanwhile
          chain = frames;
        }
        return frames;
      }
      return (StackTraceElement[]) c;
    }

    /** Returns true if the access is known to have used another object than the one with a hash. */
    public boolean isOfOtherObject(int hash) {
      return hash != 0 && object != 0 && object != hash;
    }

    /** Which location the values are of; 0 where there are none. */
    public int place() {
      return place;
    }

    /** What the access wrote or read; null where that is not known. */
    public String value() {
      return value;
    }

    /** What a write found; null where that is not known. */
    public String replaced() {
      return replaced;
    }

    void forget() {
      chain = null;
    }

    /** Resolves the frames if their classes could keep a dropped loader alive. */
    void releaseLoaders() {
      if (chain instanceof CallChain trace && TraceLoaders.holdsDroppable(trace)) {
        stack();
      }
    }

    boolean isForgotten() {
      return chain == null;
    }
  }

  public History(String threadName, int firstClock, History previous) {
    this.threadName = threadName;
    this.firstClock = firstClock;
    this.previous = previous;
  }

  /** The history of a thread under its next number. */
  History renewed(int newFirstClock, History before) {
    History made = new History(threadName, newFirstClock, before);
    made.creation = creation;
    made.work = work;
    return made;
  }

  /** This history without what came before it: a number's past is kept one thread deep. */
  History cut() {
    History alone = new History(threadName, firstClock, null);
    alone.creation = creation;
    alone.entries = entries;
    return alone;
  }

  /** The thread has ended: what only it needs goes. */
  void ended() {
    sampler.forgetSites();
    lastSync.dropObjects();
    Entry[] ring = entries;
    if (ring != null && cursor < ring.length) {
      entries = Arrays.copyOf(ring, cursor);
    }
  }

  /** Drops the call chains; the name stays. */
  void forget() {
    entries = null;
  }

  /**
   * Makes the thread work for a test. In another test than before, each site counts as new again,
   * so that its first accesses in that test keep their stack traces. Called by the owner only.
   *
   * @return true if the test is another one
   */
  public boolean workFor(Work next) {
    work = next;
    if (next != null && next.test() != lastTest) {
      lastTest = next.test();
      sampler.forgetSites();
      return true;
    }
    return false;
  }

  // ---- remembering, by the owner ----------------------------------------------------------------

  /** Remembers an access. Called by the owner only. */
  public void add(long epoch, int site, CallChain chain, String[] locks) {
    Entry entry =
        new Entry(Epoch.at(epoch, site), chain, locks, work == null ? null : work.atAccess());
    Remembered.ACCESSES.add(entry);
    TracedSites.noteKept(site);
    Entry[] old = entries;
    Entry[] ring = old == null ? new Entry[Math.min(4, CAPACITY)] : old;
    if (cursor == ring.length && ring.length < CAPACITY) {
      ring = Arrays.copyOf(ring, ring.length << 1);
    }
    added++;
    ring[cursor & ring.length - 1] = entry;
    cursor = cursor + 1 == CAPACITY << 1 ? CAPACITY : cursor + 1; // stays past a full ring's length
    entries = ring; // a volatile write publishes the entry
  }

  /** How many accesses were ever remembered: tells whether another one was. */
  public int added() {
    return added;
  }

  /**
   * Notes the object of the latest accesses. Called by the owner only.
   *
   * @param since what {@link #added} returned before these accesses
   */
  public void noteObject(int since, int hash) {
    Entry[] ring = entries;
    for (int i = 1; ring != null && i <= Math.min(added - since, ring.length); i++) {
      ring[(cursor - i) & (ring.length - 1)].object = hash;
    }
  }

  /** Notes what the access saw that was remembered last. Called by the owner only. */
  public void noteValue(int place, String value, String replaced) {
    Entry[] ring = entries;
    if (ring != null) {
      Entry newest = ring[cursor - 1 & ring.length - 1];
      newest.value = value;
      newest.replaced = replaced;
      newest.place = place; // a volatile write publishes both
    }
  }

  /** Notes where the thread was started. Called by its starter, before it runs. */
  public void createdAt(CallChain chain) {
    Entry entry = new Entry(0, chain, null, null);
    Remembered.STARTS.add(entry);
    creation = entry;
  }

  // ---- looking, by anybody ----------------------------------------------------------------------

  /** Where the thread was started, innermost frame first; null where that is not known. */
  public StackTraceElement[] creation() {
    Entry known = creation;
    return known == null ? null : known.stack();
  }

  /** The remembered access with exactly this word, or null. */
  public Entry find(long word) {
    return find(word, 0);
  }

  /**
   * Returns a remembered access with exactly this word, or null. A site can access many objects in
   * one epoch, so an access to the object with the given identity hash is preferred.
   */
  public Entry find(long word, int object) {
    Entry[] ring = entries;
    if (ring == null) {
      return null;
    }
    Entry other = null;
    for (Entry e : ring) {
      if (e != null && e.word == word && !e.isForgotten()) {
        if (!e.isOfOtherObject(object)) {
          return e;
        }
        other = e;
      }
    }
    return other;
  }

  /**
   * Returns the latest remembered access to the location of another one that is older than it.
   *
   * @param known such an access from another history, or null
   */
  public Entry latestBefore(Entry later, Entry known) {
    Entry[] ring = entries;
    Entry latest = known;
    if (ring != null) {
      for (Entry e : ring) {
        if (e != null
            && e.place == later.place
            && e.nanos - later.nanos < 0
            && (latest == null || e.nanos - latest.nanos > 0)) {
          latest = e;
        }
      }
    }
    return latest;
  }

  /**
   * The latest remembered access at this site, or null: what an access that is out of it was like.
   */
  public Entry latestAt(int site) {
    Entry[] ring = entries;
    Entry latest = null;
    if (ring != null) {
      for (Entry e : ring) {
        if (e != null
            && Epoch.site(e.word) == site
            && !e.isForgotten()
            && (latest == null || Epoch.clock(e.word) > Epoch.clock(latest.word))) {
          latest = e;
        }
      }
    }
    return latest;
  }
}
