package dev.redflag.runtime.race;

import org.jspecify.annotations.NullMarked;

/**
 * Counts the accesses that reach a hook but cannot be checked, for the coverage of a report.
 * Threads count without synchronization, so a count may be too low, but never wrongly zero.
 */
@NullMarked
public final class DroppedChecks {
  /** The checks that ran out of stack. It is a field, because a call might overflow again. */
  public static long overflows;

  /** The writes before {@code super(...)} whose field has no epoch to store them in. */
  public static long earlyWrites;

  /** The accesses to memory of the global arena, after native code may have reused it. */
  public static long foreignMemory;

  private DroppedChecks() {}
}
