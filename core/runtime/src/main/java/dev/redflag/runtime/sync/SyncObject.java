package dev.redflag.runtime.sync;

import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.memory.Memory;
import dev.redflag.runtime.shadow.IdentityEntry;

/**
 * The shadow of a synchronization object: a monitor, a lock, a volatile field, a task, an element
 * on its way through a queue.
 *
 * <p>Its clocks are written under its short lock ({@link #lock}) and read by anybody. An atomic
 * update of the program holds that lock from before its one non-blocking operation until it has
 * published, if the operation succeeded; a reader of its result waits for the lock to be free, and
 * then acquires.
 */
public final class SyncObject extends IdentityEntry {
  /** Bytes that one takes, with its place in a table and a short clock. */
  static final int WEIGHT = 144;

  private static final long LOCK = Memory.offset(SyncObject.class, "lock");
  private static final long STATE = Memory.offset(SyncObject.class, "detectorState");
  private static final long CLOCK = Memory.offset(SyncObject.class, "clock");
  private static final long USER = Memory.offset(SyncObject.class, "user");

  /** What releases published; null where there was none. Written under the lock, read anywhere. */
  public volatile VectorClock clock;

  /** What shared releases published (read locks): acquired by exclusive acquires only. */
  public volatile VectorClock sharedClock;

  /**
   * Counts the releases, so that one can be retracted where none came since. Written under the
   * lock; a reader without it may see an older count, and then retracts nothing.
   */
  public int releases;

  /** Whether a release may be retracted: all are counted then. Set once. */
  public volatile boolean retractable;

  /** Whether a reference that watches the referent asks for the clocks when that is gone. */
  public volatile boolean watched;

  /** Whether a thread has entered the monitor since it got this object. Guarded by the monitor. */
  public boolean wasEntered;

  /** Whether a thread has waited on the monitor. Guarded by the monitor. */
  public boolean wasAwaited;

  /**
   * The last thread that was seen at a volatile field of the project, until two have been. It is
   * negative for a thread that is not the project's own.
   */
  public int user;

  /**
   * How reports name the lock that this stands for; else made of the referent when first asked for.
   */
  public volatile String label;

  /** Where a detector keeps what it needs of this object; its own class. */
  public volatile Object detectorState;

  /** What prediction and deadlock detection keep of this object. */
  public volatile Object scheduleState;

  @SuppressWarnings("unused") // through LOCK
  private volatile int lock;

  /** Whether the referent is a monitor, and not a lock by a rule of the JDK's. */
  public final boolean monitor;

  public SyncObject(Object referent, int hash) {
    this(referent, hash, false);
  }

  SyncObject(Object referent, int hash, boolean monitor) {
    super(referent, hash);
    this.monitor = monitor;
  }

  /** A sync object that belongs to no object: of a replay, or of a volatile field. */
  public SyncObject() {
    this(null, 0, false);
  }

  /** Replaces the clock; the caller holds the lock. Ordered before what the caller writes next. */
  public void publish(VectorClock released) {
    Memory.U.putReferenceRelease(this, CLOCK, released);
  }

  /** Sets the {@link #user} atomically, and returns the previous one. */
  public int swapUser(int next) {
    return Memory.U.getAndSetInt(this, USER, next);
  }

  public void lock() {
    Memory.lock(this, LOCK);
  }

  public void unlock() {
    Memory.unlock(this, LOCK);
  }

  /** Sets what a detector keeps where there is nothing yet; returns what there is then. */
  public Object putDetectorState(Object made) {
    Object there = Memory.U.compareAndExchangeReference(this, STATE, null, made);
    return there == null ? made : there;
  }

  /** Whether an update is under way. */
  public boolean isLocked() {
    return lock != 0;
  }

  /** Waits until no update is under way, or its maker is taken for dead. */
  public void awaitUpdate() {
    int spins = 0;
    while (lock != 0 && spins < Memory.PATIENCE) {
      spins = Memory.spin(spins);
    }
  }

  /** How reports name the object: its class and identity hash. */
  public String name() {
    String known = label;
    if (known != null) {
      return known;
    }
    Object object = get();
    if (object == null) {
      return "a lock that is gone";
    }
    String made =
        object instanceof Class<?> c
            ? "class " + c.getName()
            : object.getClass().getName()
                + "@"
                + Integer.toHexString(System.identityHashCode(object));
    label = made;
    return made;
  }

  @Override
  public long weight() {
    return WEIGHT;
  }

  /** The VM may hold the entry for a while when its referent is gone: it shall hold no clocks. */
  @Override
  protected void dispose() {
    if (watched) {
      return;
    }
    clock = null;
    sharedClock = null;
    detectorState = null;
    scheduleState = null;
  }
}
