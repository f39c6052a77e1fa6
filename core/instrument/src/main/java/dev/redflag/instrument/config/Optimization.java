package dev.redflag.instrument.config;

import java.util.List;
import java.util.Locale;

/**
 * What can be turned off by itself for comparison; each has its note in
 * docs/internals/decisions.md.
 */
public enum Optimization {
  /** Arrays and JDK objects that never leave their method are not checked: decisions.md. */
  LOCAL_OBJECTS,
  /** Has no effect. Its switch is accepted for compatibility. */
  LOCAL_ITERATORS,
  /** One check stands for others: decisions.md. */
  COVERED_ACCESSES,
  /** The accesses of a loop are checked as a range: decisions.md. */
  COUNTED_LOOPS,
  /** Has no effect. Its switch is accepted for compatibility. */
  FOOTPRINTS,
  /** Has no effect. Its switch is accepted for compatibility. */
  ARRAY_FIELDS,
  /** Has no effect. Its switch is accepted for compatibility. */
  FIRST_WRITES,
  /** Has no effect. Its switches are accepted for compatibility. */
  YOUNG_OBJECTS,
  /** A thread that works alone creates no history: decisions.md. */
  SINGLE_THREAD,
  /** Has no effect. Its switches are accepted for compatibility. */
  SETTLED_CLASSES,
  /** Has no effect. Its switch is accepted for compatibility. */
  CALLS_IN_PLACE,
  /** Has no effect. Its switch is accepted for compatibility. */
  PUT_OFF_RELEASES,
  /** HotSpot is told what to inline and to compile: decisions.md. */
  COMPILER_DIRECTIVES,
  /** A site that has long run without a race gets cheaper rules: instrumentation.md. */
  HOT_SITES;

  /** The word of the option {@code prune} that turns it off, as {@code no-counted-loops}. */
  public String offWord() {
    return "no-" + word();
  }

  /** Returns the word of the option {@code prune} that turns it on. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns true if only the switch of this optimization is left. */
  public boolean isRemoved() {
    return List.of(
            LOCAL_ITERATORS,
            FOOTPRINTS,
            ARRAY_FIELDS,
            FIRST_WRITES,
            YOUNG_OBJECTS,
            SETTLED_CLASSES,
            CALLS_IN_PLACE,
            PUT_OFF_RELEASES)
        .contains(this);
  }
}
