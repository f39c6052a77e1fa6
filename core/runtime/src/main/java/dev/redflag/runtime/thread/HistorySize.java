package dev.redflag.runtime.thread;

import dev.redflag.runtime.config.RuntimeConfig;

/**
 * How far back the call chains of a thread reach. Asked for before the first thread state is made,
 * and constant from then on.
 *
 * <p>A larger history is filled faster too: a thread takes the chains of more passes through a
 * site, and may spend a larger share of its time on them.
 */
final class HistorySize {
  private static final int DEFAULT = RuntimeConfig.DEFAULT_HISTORY_SIZE;

  /** Of the time of a thread it may spend one part in that many, with the default size. */
  private static final int SHARE = 50;

  private HistorySize() {}

  /** Accesses kept of one thread: a power of two. */
  static int entries() {
    return Math.max(1, Integer.highestOneBit(RuntimeConfig.get().historySize() - 1) << 1);
  }

  /** How often the passes through a site that are remembered are doubled. */
  static int doublings() {
    return Math.max(
        0, Integer.numberOfTrailingZeros(entries()) - Integer.numberOfTrailingZeros(DEFAULT));
  }

  /** The thread may spend one part in that many of its time on call chains. */
  static int share() {
    return Math.max(1, SHARE * DEFAULT / entries());
  }
}
