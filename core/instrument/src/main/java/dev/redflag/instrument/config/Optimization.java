package dev.redflag.instrument.config;

import java.util.Locale;

/**
 * What can be turned off by itself for comparison; each has its note in
 * docs/internals/decisions.md.
 */
public enum Optimization {
  /** Arrays and JDK objects that never leave their method are not checked: decisions.md. */
  LOCAL_OBJECTS,
  /** One check stands for others: decisions.md. */
  COVERED_ACCESSES,
  /** The accesses of a loop are checked as a range: decisions.md. */
  COUNTED_LOOPS,
  /** A thread that works alone creates no history: decisions.md. */
  SINGLE_THREAD,
  /** HotSpot is told what to inline and to compile: decisions.md. */
  COMPILER_DIRECTIVES,
  /** A site that has long run without a race gets cheaper rules: instrumentation.md. */
  HOT_SITES;

  /** The word of the option {@code prune} that turns it off, as {@code no-counted-loops}. */
  public String offWord() {
    return "no-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
