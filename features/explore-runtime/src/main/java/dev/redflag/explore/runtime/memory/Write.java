package dev.redflag.explore.runtime.memory;

import dev.redflag.explore.runtime.model.Point;
import dev.redflag.runtime.clock.Epoch;
import dev.redflag.runtime.clock.VectorClock;
import dev.redflag.runtime.doubt.PossibleEdges;
import dev.redflag.runtime.handle.AccessModes;
import dev.redflag.runtime.thread.ThreadState;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One value that a variable has had. It does not keep an object alive. */
public final class Write {
  private static final long[] NO_EPOCHS = {};
  private static final Access UNOBSERVED = new Access("", Point.NONE, AccessModes.WRITE);

  private final @Nullable Object primitive;
  private final @Nullable WeakReference<Object> reference;
  private final Access access;

  /** The position among all writes of the schedule. */
  private final long serial;

  /** For each thread that has made or seen this write, the first epoch in which it did. */
  private long[] witnesses = NO_EPOCHS;

  private final List<Promise> promises = new ArrayList<>();

  /** What an acquiring read of this write acquires. It is set when the next write begins. */
  @Nullable VectorClock released;

  /** Who must see a write, although no happens-before edge of the detector says so. */
  enum Promise {
    /** It is opaque or stronger, so a thread sees it after a wait. */
    ATOMIC,
    /** It precedes a releasing write, so a thread sees it after an acquire fence. */
    RELEASED,
    /**
     * It precedes a release fence, so a thread sees it after it has acquired, or read a reference.
     */
    FENCED,
    /** It precedes a call on a concurrent object of the JDK, so a thread sees it after another. */
    HANDED_OVER,
    /** It was accessed as a volatile or precedes a full fence, so later ones of these see it. */
    SEQUENTIAL
  }

  /** Captures the present value of a variable, whose write was not observed. */
  Write(Variable variable) {
    this(variable, UNOBSERVED, 0);
  }

  /** Captures the value that an access has just written. */
  Write(Variable variable, Access access, long serial) {
    this.serial = serial;
    Object value = variable.load();
    this.primitive = variable.isReference() ? null : value;
    this.reference = (variable.isReference() && value != null) ? new WeakReference<>(value) : null;
    this.access = access;
  }

  public @Nullable Object value() {
    return reference == null ? primitive : reference.get();
  }

  /** Returns true if this write came after another one. */
  public boolean follows(Write other) {
    return serial > other.serial;
  }

  public Access access() {
    return access;
  }

  boolean isCollected() {
    return reference != null && reference.refersTo(null);
  }

  boolean holds(@Nullable Object value) {
    if (primitive != null) {
      return primitive.equals(value);
    }
    return reference == null ? value == null : (value != null && reference.refersTo(value));
  }

  void add(Promise promise) {
    if (!has(promise)) {
      promises.add(promise);
    }
  }

  boolean has(Promise promise) {
    return promises.contains(promise);
  }

  /** Notes that a thread has made or seen this write in an epoch. */
  void addWitness(long epoch) {
    for (long known : witnesses) {
      if (Epoch.thread(known) == Epoch.thread(epoch)) {
        return;
      }
    }
    witnesses = Arrays.copyOf(witnesses, witnesses.length + 1);
    witnesses[witnesses.length - 1] = epoch;
  }

  /**
   * Returns true if this write, or a read of it, happens or may happen before a thread's present.
   */
  boolean isKnownTo(ThreadState t) {
    for (long epoch : witnesses) {
      if (t.knows(epoch) || PossibleEdges.between(epoch, t) != null) {
        return true;
      }
    }
    return false;
  }
}
