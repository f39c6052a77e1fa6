package dev.redflag.predict.runtime.race;

import org.jspecify.annotations.NullMarked;

/** Whether an access reads or writes, and whether it is atomic. */
@NullMarked
public enum AccessKind {
  READ(false, false),
  WRITE(true, false),
  ATOMIC_READ(false, true),
  ATOMIC_WRITE(true, true);

  public final boolean write;
  private final boolean atomic;

  AccessKind(boolean write, boolean atomic) {
    this.write = write;
    this.atomic = atomic;
  }

  /** Returns whether unordered accesses of the two kinds race. */
  boolean conflictsWith(AccessKind other) {
    return (write || other.write) && !(atomic && other.atomic);
  }

  /** Returns whether this kind conflicts with every kind that the other conflicts with. */
  boolean includes(AccessKind other) {
    return (write || !other.write) && (!atomic || other.atomic);
  }
}
