package dev.redflag.runtime.thread;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The sites of which some thread's history has a stack trace. Threads use it without
 * synchronization; a lost update costs or saves one trace.
 */
@NullMarked
public final class TracedSites {
  private static final byte NEVER = 0;
  private static final byte KEPT = 1;
  private static final byte DROPPED = 2;

  private static byte[] states = new byte[1 << 12];

  private TracedSites() {}

  /** Returns true if a trace of the site is still kept. */
  public static boolean hasTrace(int site) {
    return stateOf(site) == KEPT;
  }

  /** Returns true if no trace of the site was ever taken. */
  public static boolean isNew(int site) {
    return stateOf(site) == NEVER;
  }

  static void noteKept(int site) {
    set(site, KEPT);
  }

  static void noteDropped(int site) {
    set(site, DROPPED);
  }

  private static byte stateOf(int site) {
    byte[] known = states;
    return site < known.length ? known[site] : NEVER;
  }

  private static void set(int site, byte state) {
    byte[] known = states;
    if (site >= known.length) {
      known = Arrays.copyOf(known, Math.max(site + 1, known.length << 1));
      states = known;
    }
    known[site] = state;
  }
}
