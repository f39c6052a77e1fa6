package dev.redflag.runtime.doubt;

import dev.redflag.runtime.thread.ThreadState;
import org.jspecify.annotations.Nullable;

/** Decides whether a race that happens-before has detected is proved or only suspected. */
public final class Doubts {
  private Doubts() {}

  /**
   * Returns one sentence that names why the race in {@link ThreadState#prior} may not be real, or
   * null. This check needs no stack trace, so it may be repeated for each occurrence of a race.
   *
   * @param write whether the current access writes
   */
  public static @Nullable String ofAccess(ThreadState t, boolean write) {
    if (t.prior.doubt != null) {
      return t.prior.doubt;
    }
    String call = PossibleEdges.between(t.prior.word, t);
    if (call != null) {
      return "Redflag does not model "
          .concat(call)
          .concat(", which lies between the two accesses and may order them.");
    }
    return write || t.reportsLate ? null : LooseStamps.doubt(t);
  }
}
