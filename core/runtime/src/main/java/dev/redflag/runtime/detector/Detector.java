package dev.redflag.runtime.detector;

import dev.redflag.runtime.config.ShadowLayout;
import dev.redflag.runtime.shadow.TableShadow;
import dev.redflag.runtime.sync.EdgeKind;
import dev.redflag.runtime.sync.SyncObject;
import dev.redflag.runtime.thread.HeldReads;
import dev.redflag.runtime.thread.ThreadObserver;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.reflect.Method;

/**
 * A race detector, fed with the events of a run by the hooks or by a replayed trace.
 *
 * <p>One detector is installed a JVM, before the first hook runs, and never changes, so that the
 * JIT compiler sees through the calls. Every method runs in the thread that the event is of (in a
 * replay: one after the other in trace order), and must neither block nor call application code.
 *
 * <h2>How to write a detector</h2>
 *
 * <ol>
 *   <li>A package of its own in {@code core/detectors}, with {@code XDetector} (this type's
 *       subclass) and {@code XVarState} (the state of a location).
 *   <li>Choose the {@link #layout}: {@link ShadowLayout#WORDS} gives each location two {@code long}
 *       words, {@link ShadowLayout#REFERENCE} one reference to an object of your own.
 *   <li>Extend {@link HappensBeforeDetector} where the order of events is wanted: it keeps the
 *       vector clocks. Else extend this class and override the events that the algorithm needs.
 *   <li>In {@link #read} and {@link #write}, return true for a race and describe the earlier access
 *       in {@code thread.prior}.
 *   <li>Name it in {@code Detectors}, add it to the oracle's test, and to {@code
 *       docs/detectors.md}.
 * </ol>
 */
public abstract class Detector implements ThreadObserver {
  /** The name by which an option selects this detector. */
  public abstract String name();

  /** Where the shadow of a location lies. By default, it is an object of the detector. */
  public ShadowLayout layout() {
    return ShadowLayout.REFERENCE;
  }

  /** Returns which events this detector needs. A detector may also implement {@link FastPath}. */
  public boolean has(Capability c) {
    return c == Capability.SYNCHRONIZATION || c == Capability.VOLATILE_EDGES;
  }

  /**
   * A thread reads a location.
   *
   * @param t the reading thread
   * @param base the object in which the shadow lies
   * @param slot where in {@code base} it lies, see {@code Slot}
   * @param side keeps what does not fit into the shadow (a {@code TableShadow}, or the object
   *     itself, whose class has a member for it)
   * @param site the site of the access
   * @return whether this access races with an earlier one, then told in {@code t.prior}
   */
  public abstract boolean read(ThreadState t, Object base, long slot, Object side, int site);

  /**
   * Checks a read that was made a while ago against the writes before, without remembering it;
   * parameters and result as of {@link #read}. A detector that cannot do so treats it as a read.
   */
  public boolean checkRead(ThreadState t, Object base, long slot, Object side, int site) {
    return read(t, base, slot, side, site);
  }

  /**
   * Checks a read that was held back until its stamp was found right. A writer may have come since,
   * and its write be known already: then there is no telling, and the read is not counted.
   *
   * @param held what the read was held with
   * @return whether it races with a write from before the stamp was looked at
   */
  public boolean checkRead(
      ThreadState t, Object base, long slot, Object side, int site, HeldReads held) {
    return checkRead(t, base, slot, side, site) && held.isStillValid();
  }

  /** The same for a read that was told by {@link #readAtomic}. */
  public boolean checkAtomicRead(
      ThreadState t, Object base, long slot, Object side, int site, HeldReads held) {
    return checkRead(t, base, slot, side, site, held);
  }

  /** A thread writes a location; parameters and result as of {@link #read}. */
  public abstract boolean write(ThreadState t, Object base, long slot, Object side, int site);

  /** A thread reads a location atomically; parameters and result as of {@link #read}. */
  public boolean readAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return read(t, base, slot, side, site);
  }

  /** A thread writes a location atomically; parameters and result as of {@link #read}. */
  public boolean writeAtomic(ThreadState t, Object base, long slot, Object side, int site) {
    return write(t, base, slot, side, site);
  }

  /**
   * A thread has read or written elements of an array that lie side by side, all since it last
   * synchronized. Does what can be done for many of them at once.
   *
   * @param shadow their shadow
   * @param from the first element
   * @param to the element after the last
   * @param write whether they were written
   * @return the first element that is not done, and whose access must be told alone; {@code to} if
   *     all are done
   */
  public int run(ThreadState t, TableShadow shadow, int from, int to, int site, boolean write) {
    return from;
  }

  /**
   * Returns true if a thread that accesses a range again in one epoch need not be passed to the
   * detector.
   */
  public boolean ignoresRepeatedRanges() {
    return false;
  }

  /**
   * Returns false if an access that the detector was passed may still matter when it is repeated.
   */
  public boolean recordsEveryAccess() {
    return true;
  }

  /** After a thread acquired. Called for the outermost acquire of a lock only. */
  public void acquire(ThreadState t, SyncObject object, EdgeKind kind) {}

  /** Before a thread releases. Called for the outermost release of a lock only. */
  public void release(ThreadState t, SyncObject object, EdgeKind kind) {}

  /**
   * A thread releases what it did, and what it will do until it next releases anything. A detector
   * that cannot tell the latter treats it as a release.
   */
  public void releaseAhead(ThreadState t, SyncObject object) {
    release(t, object, EdgeKind.EDGE);
  }

  /**
   * The thread's last release of this object did not happen after all: its operation failed. What
   * was acquired of it meanwhile stays; later acquires shall not see it, unless another thread
   * released the object since. The clocks of the object itself are put back by the caller.
   */
  public void retract(ThreadState t, SyncObject object, EdgeKind kind) {}

  /** A thread is about to start another, whose state is new. */
  @Override
  public void fork(ThreadState parent, ThreadState child) {}

  /** A thread that was about to start did not: {@code child} is gone. */
  public void notStarted(ThreadState child) {}

  /** A thread knows that another has ended. {@code ended} is that thread's sync object. */
  public void join(ThreadState t, SyncObject ended) {}

  /** A thread that nobody was seen to start is met; it is the current one. */
  @Override
  public void begin(ThreadState t) {}

  /** A thread ends. {@code ended} is its sync object, which the joiners acquire. */
  @Override
  public void end(ThreadState t, SyncObject ended) {}

  /**
   * An object was made by this thread.
   *
   * @param base as of {@link #read}, for any location of the object
   * @param slot as of {@link #read}, for that location
   * @param side as of {@link #read}
   */
  public void birth(ThreadState t, Object base, long slot, Object side) {}

  /**
   * The finalizer of an object that nothing else refers to is about to run in this thread;
   * parameters as of {@link #birth}.
   */
  public void finalization(ThreadState t, Object base, long slot, Object side) {}

  /**
   * A thread is about to call a method that takes a lock, or with site 0 has returned from it. Sent
   * only for deadlock detection and prediction.
   *
   * @param tries whether the call gives up if the lock is taken
   */
  public void lockCall(ThreadState t, int site, boolean tries) {}

  /**
   * A thread enters or leaves code whose accesses are not reported. Sent only for prediction,
   * except for the calls of loggers.
   *
   * @param effect a constant of {@link Unobserved}
   */
  public void unobserved(ThreadState t, int effect) {}

  /**
   * Returns the methods that a class of the program declares, for the model of JDK objects. The
   * default uses reflection, which loads the types of their parameters.
   */
  public Method[] methodsOf(Class<?> type) {
    return type.getDeclaredMethods();
  }

  /** Counters for {@code --stats}: pairs of name and value, in order. */
  public String[] statistics() {
    return new String[0];
  }
}
