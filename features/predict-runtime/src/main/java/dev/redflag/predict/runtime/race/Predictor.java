package dev.redflag.predict.runtime.race;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.detector.Unobserved;
import dev.redflag.runtime.thread.ThreadState;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the races and deadlocks of schedules that leave critical sections out, but never swap two
 * of one lock, and in which every read sees the same write as in the observed run.
 *
 * <p>Each method is called by the thread whose timeline it is given. The work per event is bounded
 * by the sizes of the histories.
 */
@NullMarked
public final class Predictor {
  private static final String[] NO_WITNESS = {};

  private final SectionWindow window;
  private final Histories histories;
  private final SiteTable sites;

  /** Stands for all memory that unobserved code may share. */
  private final Edge unobserved = new Edge();

  /** False once an event may have been lost. No witness is produced after that. */
  private volatile boolean complete = true;

  /**
   * Creates a predictor.
   *
   * @param sections how many finished critical sections can be reordered
   * @param accessesPerVariable how many earlier accesses are kept per variable
   * @param exact whether each access is recorded. Otherwise the accesses of a {@link Span} share
   *     their records, which is much faster, still sound, and may miss a witness.
   */
  public Predictor(int sections, int accessesPerVariable, boolean exact, SiteTable sites) {
    this.window = new SectionWindow(sections);
    this.histories = new Histories(accessesPerVariable, exact);
    this.sites = sites;
  }

  /** Lets the accesses of a span share their records from now on. For single-threaded callers. */
  public void stopBeingExact() {
    histories.exact = false;
  }

  /** Returns true while each access is recorded. */
  public boolean isExact() {
    return histories.exact;
  }

  /** Declares that events are missing, so that no further witness can be trusted. */
  public void distrust() {
    complete = false;
  }

  /** Returns false if {@link #distrust} was called, or a thread ran out of event numbers. */
  public boolean isComplete() {
    return complete;
  }

  private void tick(Timeline thread) {
    if (thread.index < Integer.MAX_VALUE - 1) {
      thread.index++;
    } else {
      complete = false;
    }
  }

  private void closeSpan(Timeline thread) {
    thread.dependOn(thread.racingWrites.clock());
    Span span = thread.span;
    if (span != null) {
      tick(thread); // whoever knows this index then knows all that the span depends on
      span.close();
      thread.span = null;
    }
  }

  /** Records the sending end of a hard edge. */
  public void send(Timeline thread, Edge edge) {
    closeSpan(thread);
    tick(thread);
    publish(thread, edge);
  }

  private static void publish(Timeline thread, Edge edge) {
    VectorClock past = thread.past();
    edge.publish(past);
    thread.noteJoined(past);
  }

  /** Records the receiving end of a hard edge. */
  public void receive(Timeline thread, Edge edge) {
    tick(thread);
    thread.dependOn(edge.clock());
  }

  /** Records that a thread has learned of all releases of a lock without taking it. */
  public void receiveReleases(Timeline thread, LockHistory lock) {
    receive(thread, lock.releases);
  }

  /** Records a lock request, and returns its event. */
  public Point request(Timeline thread) {
    closeSpan(thread);
    tick(thread);
    return new Point(thread.id, thread.index, thread.others);
  }

  /** Records an acquire. A shared section keeps its place among the others of its lock. */
  public void acquire(Timeline thread, LockHistory lock, boolean shared, int site) {
    closeSpan(thread);
    receive(thread, shared ? lock.releases : lock.fixedReleases);
    Section section = new Section(thread, lock, shared, site, thread.index);
    section.opaque = shared;
    section.held = Arrays.copyOf(thread.held, thread.held.length + 1);
    section.held[thread.held.length] = section;
    thread.held = section.held;
    thread.lastAcquire = thread.index;
    window.lock();
    try {
      window.open(section);
    } finally {
      window.locked = 0;
    }
  }

  /** Records a release. If the thread does not hold the lock, the release is a hard edge. */
  public void release(Timeline thread, LockHistory lock, boolean shared) {
    closeSpan(thread);
    tick(thread);
    VectorClock past = thread.past();
    lock.releases.publish(past);
    Section section = removeHeld(thread, lock, shared);
    if (section == null || section.opaque) {
      lock.fixedReleases.publish(past);
    }
    if (section != null) {
      window.lock();
      try {
        window.finish(section, thread.index, past);
      } finally {
        window.locked = 0;
      }
    }
  }

  private static @Nullable Section removeHeld(Timeline thread, LockHistory lock, boolean shared) {
    Section[] held = thread.held;
    for (int i = held.length - 1; i >= 0; i--) {
      if (held[i].lock == lock && held[i].shared == shared) {
        Section[] rest = held.length == 1 ? Section.NONE : Arrays.copyOf(held, held.length - 1);
        System.arraycopy(held, i + 1, rest, i, rest.length - i);
        thread.held = rest;
        return held[i];
      }
    }
    return null;
  }

  /**
   * Records that a thread runs unobserved code. Such code is ordered after all earlier unobserved
   * code, and the sections around it keep their place among the others of their locks.
   *
   * @param effect a constant of {@code Unobserved}
   */
  public void runUnobserved(Timeline thread, int effect) {
    boolean hasNews = thread.lastUnobserved != thread.index;
    if (effect != Unobserved.WRITES) {
      thread.dependOn(unobserved.clock());
      for (Section section : thread.held) {
        section.opaque = true;
        thread.dependOn(section.lock.releases.clock());
      }
    }
    if (effect == Unobserved.INSPECTS_THREADS) {
      window.lock();
      try {
        thread.dependOn(window.allAcquires());
      } finally {
        window.locked = 0;
      }
    }
    if (hasNews) {
      tick(thread);
      publish(thread, unobserved);
      thread.lastUnobserved = thread.index;
    }
  }

  /**
   * Starts an access, and returns the best earlier access that it may race with. The caller must
   * then {@link #record} it.
   *
   * @param observed if not null, only accesses that happened before this thread's present count
   */
  public @Nullable Prediction findRace(
      Timeline thread,
      @Nullable PastAccess history,
      AccessKind kind,
      int site,
      @Nullable ThreadState observed) {
    tick(thread);
    thread.dependOn(thread.racingWrites.clock());
    Prediction suspected = null;
    boolean write = kind.write;
    for (PastAccess earlier = write ? history : PastAccess.lastWrite(history);
        earlier != null;
        earlier = write ? earlier.older : earlier.olderWrite) {
      if (earlier.excludes(thread)
          || !earlier.kind.conflictsWith(kind)
          || earlier.isHardBefore(thread)
          || (observed != null && !observed.knows(earlier.word))) {
        continue;
      }
      if (!earlier.span.sharesLockWith(thread)) {
        String[] witness = witness(earlier, thread, write, site);
        if (witness.length > 0) {
          return new Prediction(earlier.word, earlier.kind.write, witness);
        }
        if (suspected == null) {
          suspected = new Prediction(earlier.word, earlier.kind.write, witness);
        }
      }
      earlier.exclude(thread); // what the thread depends on only grows
    }
    return suspected;
  }

  /**
   * Records the access that {@link #findRace} has started, and returns the variable's new history.
   *
   * @param reads whether the access depends on the last write; a write can do so too
   * @param word the epoch and site of the access
   * @param observed if not null, the history keeps what this thread is not ordered after
   */
  public PastAccess record(
      Timeline thread,
      @Nullable PastAccess history,
      boolean reads,
      AccessKind kind,
      long word,
      @Nullable ThreadState observed) {
    if (reads && kind.write) {
      readFrom(thread, history);
    }
    // A read is recorded without its own dependency: it need not see that write in order to race.
    PastAccess added = histories.add(history, thread, kind, word, observed);
    if (histories.exact) {
      closeSpan(thread);
    }
    if (!kind.write) {
      readFrom(thread, history);
    }
    return added;
  }

  /**
   * Declares that the write that {@link #findRace} has started races with accesses of a history.
   * Their hooks may have run in another order than the accesses. So a racing read may have seen
   * this write, and a later read may see a racing write instead of this one.
   */
  public void blurOrder(Timeline thread, PastAccess history, ThreadState observed) {
    readFrom(thread, history);
    for (PastAccess access = history; access != null; access = access.older) {
      if (!access.kind.write && !observed.knows(access.word)) {
        access.span.thread.racingWrites.publish(thread.past());
      }
    }
  }

  /** Makes a thread depend on the last write of a history. */
  @SuppressWarnings("ReferenceEquality") // a clock is replaced only when it grows
  public void readFrom(Timeline thread, @Nullable PastAccess history) {
    PastAccess write = PastAccess.lastWrite(history);
    if (write != null && write.span.thread != thread) {
      VectorClock extended = write.span.addTo(thread.others);
      if (extended != thread.others) {
        closeSpan(thread);
        thread.others = extended;
        tick(thread);
      }
    }
  }

  private String[] witness(PastAccess earlier, Timeline thread, boolean write, int site) {
    if (!complete || earlier.isNeededBy(thread)) {
      return NO_WITNESS;
    }
    Point[] accesses = {
      new Point(earlier.span.thread.id, earlier.index, earlier.span.dependencies()),
      new Point(thread.id, thread.index, thread.others)
    };
    window.lock();
    try {
      VectorClock schedule = window.scheduleBefore(accesses);
      return (schedule == null || SectionWindow.containsAny(schedule, accesses))
          ? NO_WITNESS
          : RaceWitness.describe(window, schedule, earlier, thread, write, site, sites);
    } finally {
      window.locked = 0;
    }
  }

  /**
   * Returns the events that must run before all the given requests are next in their threads. The
   * result contains a request if that is impossible, and is null if it is not known.
   */
  public @Nullable VectorClock scheduleBefore(Point[] requests) {
    window.lock();
    try {
      return complete ? window.scheduleBefore(requests) : null;
    } finally {
      window.locked = 0;
    }
  }

  /** Returns how many accesses left the history of their variable. */
  public long droppedAccesses() {
    return histories.dropped;
  }

  /** Returns how many critical sections became too old to be reordered. */
  public long droppedSections() {
    return window.droppedSections;
  }

  /** Returns how many searches for a witness were cut short. */
  public long abandonedSearches() {
    return window.abandonedSearches;
  }
}
