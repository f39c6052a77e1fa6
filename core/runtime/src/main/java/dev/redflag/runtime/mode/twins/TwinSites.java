package dev.redflag.runtime.mode.twins;

import jdk.internal.vm.annotation.ForceInline;

/**
 * Lets each site of the twins' hooks take its slow path about once per phase of a test. A site's
 * number is a hash of its position, so that instrumented classes can be cached. Threads race on the
 * marks, which can only repeat a slow path.
 */
public final class TwinSites {
  /** The number of distinct site numbers; a power of two. */
  public static final int COUNT = 1 << 20;

  private static final short[] CLOSED_IN = new short[COUNT];
  private static short phase = 1;

  private TwinSites() {}

  @ForceInline
  public static boolean isOpen(int site) {
    return CLOSED_IN[site] != phase;
  }

  /** Closes a site until the next phase. */
  public static void close(int site) {
    CLOSED_IN[site] = phase;
  }

  /** Opens a site that was closed in this phase. */
  public static void open(int site) {
    CLOSED_IN[site] = (short) (phase - 1);
  }

  /** Starts a phase, which opens all sites. */
  public static void openAll() {
    phase++;
  }
}
