package dev.redflag.detectors.predict;

import dev.redflag.runtime.clock.Epoch;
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
 * <p>Each method is called by the thread whose timeline it is given. The caller locks the variable
 * of an access. The work per event is bounded by the sizes of the histories.
 */
@NullMarked
public final class Predictor {
  private static final String[] NO_WITNESS = {};

  private final SectionWindow window;
  private final int accessesPerVariable;
  private final SiteTable sites;

  /** Stands for all memory that unobserved code may share. */
  private final Edge unobserved = new Edge();

  /** False once an event may have been lost. No witness is produced after that. */
  private volatile boolean complete = true;

  /** Updated without a lock, so that it may be too low. */
  private long droppedAccesses;

  /**
   * Creates a predictor.
   *
   * @param sections how many finished critical sections can be reordered
   * @param accessesPerVariable how many earlier accesses are kept per variable
   */
  public Predictor(int sections, int accessesPerVariable, SiteTable sites) {
    this.window = new SectionWindow(sections);
    this.accessesPerVariable = accessesPerVariable;
    this.sites = sites;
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

  /** Records the sending end of a hard edge. */
  public void send(Timeline thread, Edge edge) {
    tick(thread);
    edge.publish(thread.past());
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
    tick(thread);
    return new Point(thread.id, thread.index, thread.others);
  }

  /** Records an acquire. A shared section keeps its place among the others of its lock. */
  public void acquire(Timeline thread, LockHistory lock, boolean shared, int site) {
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
      send(thread, unobserved);
      thread.lastUnobserved = thread.index;
    }
  }

  /**
   * Records an access, and returns the best earlier access that it may race with.
   *
   * @param reads whether the access depends on the last write; a write can do so too
   * @param word the epoch and site of the access
   * @param observed if not null, only accesses that happened before this thread's present count
   */
  public @Nullable Prediction access(
      Timeline thread,
      VariableHistory variable,
      boolean reads,
      boolean write,
      long word,
      @Nullable ThreadState observed) {
    tick(thread);
    Prediction found = findRace(thread, variable, write, Epoch.site(word), observed);
    if (reads && write) {
      variable.readLastWrite(thread);
    }
    // A read is recorded without its own dependency: it need not see that write in order to race.
    if (variable.add(thread, write, word, accessesPerVariable)) {
      droppedAccesses++;
    }
    if (!write) {
      variable.readLastWrite(thread);
    }
    return found;
  }

  /** Records a read that only makes the thread depend on the last write. */
  public void validatedRead(Timeline thread, VariableHistory variable) {
    tick(thread);
    variable.readLastWrite(thread);
  }

  private @Nullable Prediction findRace(
      Timeline thread,
      VariableHistory variable,
      boolean write,
      int site,
      @Nullable ThreadState observed) {
    Prediction suspected = null;
    for (PastAccess earlier = variable.newest; earlier != null; earlier = earlier.older) {
      if (earlier.thread == thread
          || !(write || earlier.write)
          || earlier.excludes(thread)
          || (observed != null && !observed.knows(earlier.word))) {
        continue;
      }
      if (earlier.hardTime > thread.hardOrder.clock().get(earlier.thread.id)
          && !earlier.sharesLockWith(thread)) {
        String[] witness = witness(earlier, thread, write, site);
        if (witness.length > 0) {
          return new Prediction(earlier.word, earlier.write, witness);
        }
        if (suspected == null) {
          suspected = new Prediction(earlier.word, earlier.write, witness);
        }
      }
      earlier.exclude(thread); // what the thread depends on only grows
    }
    return suspected;
  }

  private String[] witness(PastAccess earlier, Timeline thread, boolean write, int site) {
    if (!complete || earlier.index <= thread.others.get(earlier.thread.id)) {
      return NO_WITNESS;
    }
    Point[] accesses = {
      new Point(earlier.thread.id, earlier.index, earlier.others),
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
    return droppedAccesses;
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
