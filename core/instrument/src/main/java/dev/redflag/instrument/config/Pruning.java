package dev.redflag.instrument.config;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * Which work is left out that no run can need; see docs/internals/decisions.md.
 *
 * @param optimizations those that are on
 * @param wholeArrays whether the detector treats every array as one location, so that the check of
 *     one element can stand for that of another
 */
public record Pruning(Set<Optimization> optimizations, boolean wholeArrays) {
  /** All such work is left out. */
  public static final Pruning ON = new Pruning(Set.of(Optimization.values()));

  /** All accesses are checked, for comparison. */
  public static final Pruning OFF = new Pruning(Set.of());

  public Pruning {
    Set<Optimization> copy = EnumSet.noneOf(Optimization.class);
    copy.addAll(optimizations);
    optimizations = Collections.unmodifiableSet(copy);
  }

  /** Creates the pruning for a detector that tells the elements of an array apart. */
  public Pruning(Set<Optimization> optimizations) {
    this(optimizations, false);
  }

  /** Whether an optimization is on. */
  public boolean has(Optimization optimization) {
    return optimizations.contains(optimization);
  }

  /** The same with one more turned off. */
  public Pruning without(Optimization optimization) {
    Set<Optimization> left = EnumSet.noneOf(Optimization.class);
    left.addAll(optimizations);
    left.remove(optimization);
    return new Pruning(left, wholeArrays);
  }
}
