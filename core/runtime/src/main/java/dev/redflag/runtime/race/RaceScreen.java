package dev.redflag.runtime.race;

import dev.redflag.runtime.thread.Work;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sees each race before it is recorded, and may hold it back. Callers have the hooks off. */
@NullMarked
public interface RaceScreen {
  /**
   * A race that the current thread has just found.
   *
   * @param holder the object or array; null for a static field, or if it is not known
   * @param accessor the class whose code makes the current access
   * @param earlierEpoch the epoch of the earlier access
   * @param earlier what the thread of the earlier access worked for
   * @param capture captures both accesses; valid only during {@link #tryHold}
   */
  record Candidate(
      RaceRecord.LocationKind kind,
      String variable,
      @Nullable Object holder,
      int site,
      int earlierSite,
      String accessor,
      long earlierEpoch,
      @Nullable Work earlier,
      Capture capture) {}

  /** Captures the stack traces and values of a race. */
  interface Capture {
    RaceSink.Captured get();
  }

  /**
   * Returns true if a race is not to be recorded, unless it is passed to {@link Races#admit} later.
   */
  boolean tryHold(Candidate race);

  /** Returns true if a race on the stubbing of a mock is not to be recorded. */
  boolean tryDropOfMock(String variable, long earlierEpoch, @Nullable Work earlier);
}
