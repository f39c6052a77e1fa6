package dev.redflag.runtime.detector;

import org.jspecify.annotations.NullMarked;

/**
 * Which events a detector needs, and which shortcuts it allows. Hooks read this once.
 *
 * @param needsSynchronization whether it needs the acquires and releases of monitors, volatile
 *     fields, atomics and class initializers. Thread events and the JDK's rules are always passed.
 * @param needsSignals whether it needs {@code EdgeKind.SIGNAL} and finalization events
 * @param needsNames whether the shadows of JDK objects and their arrays must carry their names
 * @param separatesAtomics whether it receives atomic accesses as such, and reports no race between
 *     two of them. Otherwise they arrive as plain accesses and the hooks drop such races.
 * @param checksVolatiles whether it needs the accesses to volatile fields that a handle may also
 *     access plainly. This requires {@code separatesAtomics}.
 * @param keepsEpochs whether the shadow words are epochs, and an access in the same epoch may be
 *     skipped
 * @param canUndoAcquire whether restoring a thread's earlier clock undoes an acquire. The JDK model
 *     uses this for internal locks that order just one access.
 * @param needsVolatileEdges whether it needs the acquires and releases of volatile fields and
 *     atomics. If not, hooks may skip them.
 */
@NullMarked
public record Capabilities(
    boolean needsSynchronization,
    boolean needsSignals,
    boolean needsNames,
    boolean separatesAtomics,
    boolean checksVolatiles,
    boolean keepsEpochs,
    boolean canUndoAcquire,
    boolean needsVolatileEdges) {
  /** Accesses and synchronization, with no shortcuts. */
  public static final Capabilities DEFAULT =
      new Capabilities(true, false, false, false, false, false, false, true);

  /** Returns a copy with another value of {@link #needsSynchronization}. */
  public Capabilities withSynchronization(boolean value) {
    return new Capabilities(
        value,
        needsSignals,
        needsNames,
        separatesAtomics,
        checksVolatiles,
        keepsEpochs,
        canUndoAcquire,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #needsSignals}. */
  public Capabilities withSignals(boolean value) {
    return new Capabilities(
        needsSynchronization,
        value,
        needsNames,
        separatesAtomics,
        checksVolatiles,
        keepsEpochs,
        canUndoAcquire,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #needsNames}. */
  public Capabilities withNames(boolean value) {
    return new Capabilities(
        needsSynchronization,
        needsSignals,
        value,
        separatesAtomics,
        checksVolatiles,
        keepsEpochs,
        canUndoAcquire,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #separatesAtomics}. */
  public Capabilities withSeparateAtomics(boolean value) {
    return new Capabilities(
        needsSynchronization,
        needsSignals,
        needsNames,
        value,
        checksVolatiles,
        keepsEpochs,
        canUndoAcquire,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #checksVolatiles}. */
  public Capabilities withVolatileChecks(boolean value) {
    return new Capabilities(
        needsSynchronization,
        needsSignals,
        needsNames,
        separatesAtomics,
        value,
        keepsEpochs,
        canUndoAcquire,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #keepsEpochs}. */
  public Capabilities withEpochs(boolean value) {
    return new Capabilities(
        needsSynchronization,
        needsSignals,
        needsNames,
        separatesAtomics,
        checksVolatiles,
        value,
        canUndoAcquire,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #canUndoAcquire}. */
  public Capabilities withUndoableAcquires(boolean value) {
    return new Capabilities(
        needsSynchronization,
        needsSignals,
        needsNames,
        separatesAtomics,
        checksVolatiles,
        keepsEpochs,
        value,
        needsVolatileEdges);
  }

  /** Returns a copy with another value of {@link #needsVolatileEdges}. */
  public Capabilities withVolatileEdges(boolean value) {
    return new Capabilities(
        needsSynchronization,
        needsSignals,
        needsNames,
        separatesAtomics,
        checksVolatiles,
        keepsEpochs,
        canUndoAcquire,
        value);
  }
}
