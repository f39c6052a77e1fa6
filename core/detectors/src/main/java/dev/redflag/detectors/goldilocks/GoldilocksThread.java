package dev.redflag.detectors.goldilocks;

import dev.redflag.runtime.thread.ThreadState;

/** What is kept of a thread, as long as it or one of its permits lives. */
final class GoldilocksThread {
  /** Stands for it in locksets and events, which must not keep its permits alive. */
  final Object mark = new Object();

  /**
   * The permit of the thread's accesses since its last release; null where it made none. Set by the
   * thread, taken away by who appends a release of it.
   */
  volatile Permit permit;

  /** What started the thread; null where that was not seen. Set before it runs. */
  Release start;

  /**
   * The permit that its end handed on; null while it lives, and once that would hold old events.
   */
  volatile Permit last;

  private GoldilocksThread() {}

  /** That of a thread, made at its first use. Called by the thread itself or its starter. */
  static GoldilocksThread of(ThreadState t) {
    if (t.detectorState == null) {
      t.detectorState = new GoldilocksThread();
    }
    return (GoldilocksThread) t.detectorState;
  }
}
