package dev.redflag.detectors.goldilocks;

import dev.redflag.runtime.thread.ThreadState;

/** Stands for a thread in locksets, and keeps nothing of it alive. */
final class GoldilocksThread {
  /**
   * The permit of the thread's accesses since its last release; null where it made none. Set by the
   * thread, taken away by who appends a release of it.
   */
  volatile Permit permit;

  /** What started the thread; null where that was not seen. Set before it runs. */
  Release start;

  /** The permit that its end handed on; null while it lives. Set by the thread. */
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
