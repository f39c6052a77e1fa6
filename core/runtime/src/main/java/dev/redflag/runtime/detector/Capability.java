package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/** An event that a detector needs, or a shortcut that it allows. Hooks ask for each once. */
@NullMarked
public enum Capability {
  /**
   * It needs the acquires and releases of monitors, volatile fields, atomics and class
   * initializers. Thread events and the JDK's rules are always passed.
   */
  SYNCHRONIZATION,
  /**
   * It needs the acquires and releases of volatile fields and atomics. Else hooks may skip them.
   */
  VOLATILE_EDGES,
  /** It needs {@code EdgeKind.SIGNAL} and finalization events. */
  SIGNALS,
  /** The shadows of JDK objects and their arrays must carry their names. */
  NAMES,
  /** It reports no race between two atomic accesses. Otherwise the hooks drop such races. */
  SEPARATE_ATOMICS,
  /**
   * It needs the accesses to volatile fields that a handle may also access plainly. This requires
   * {@link #SEPARATE_ATOMICS}.
   */
  VOLATILE_CHECKS,
  /** Its shadow words are epochs, and an access in the same epoch may be skipped. */
  EPOCH_WORDS,

  /** Races are judged in the running JVM by its clocks, so final fields can be checked too. */
  LATE_FINALS,

  /** A location whose two words are zero has no history, so a lone thread may skip it. */
  LONE_THREAD,

  /** Every array is one location, so an access to one element stands for those to the others. */
  WHOLE_ARRAYS,
  /**
   * Restoring a thread's earlier clock undoes an acquire. The JDK model uses this for internal
   * locks that order just one access.
   */
  UNDOABLE_ACQUIRES
}
