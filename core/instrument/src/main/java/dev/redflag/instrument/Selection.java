package dev.redflag.instrument;

import dev.redflag.instrument.weave.emit.ClassPlan;

/**
 * Says which single accesses of the program are checked, in a run that does not check all. What
 * synchronizes is tracked everywhere all the same.
 */
public interface Selection {
  /** Returns the accesses of a class, given its binary name, or null if it has none. */
  ClassPlan.Accesses of(String className, byte[] bytes);

  /** Whether a field may be accessed by them, as far as is known: its shadow is put beside it. */
  boolean mayAccess(String field, String descriptor);
}
