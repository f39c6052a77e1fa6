package dev.redflag.runtime.mode.escape;

import dev.redflag.runtime.memory.Memory;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the hot sites, which several threads keep executing in turns on shared objects. Updates are
 * not synchronized, because a lost count only delays the result.
 */
@NullMarked
public final class SiteHeat {
  /** A site is hot once the executing thread has changed this often. */
  public static final int HOT_SWITCHES = 16;

  /** A site is no longer watched after this many executions, which bounds the cost. */
  public static final int MAX_EXECUTIONS = 1 << 20;

  private static final long THREAD_ID = Memory.offset(Thread.class, "tid");

  private final int[] executions;
  private final int[] switches;
  private final long[] lastThread;

  /** Creates the counters for sites that are numbered from 0. */
  public SiteHeat(int sites) {
    executions = new int[sites];
    switches = new int[sites];
    lastThread = new long[sites];
  }

  /** Counts an execution by the current thread. Returns true if the site needs no more watching. */
  boolean record(int site) {
    return record(site, Memory.U.getLong(Thread.currentThread(), THREAD_ID));
  }

  /** Counts an execution by a thread. Returns true if the site needs no more watching. */
  public boolean record(int site, long thread) {
    if (lastThread[site] != thread) {
      lastThread[site] = thread;
      switches[site]++;
    }
    executions[site]++;
    return isHot(site) || executions[site] >= MAX_EXECUTIONS;
  }

  /** Whether threads have taken turns at a site often enough. */
  public boolean isHot(int site) {
    return switches[site] >= HOT_SWITCHES;
  }
}
