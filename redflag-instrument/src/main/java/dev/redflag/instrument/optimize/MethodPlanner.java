package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.MethodFacts;
import org.jspecify.annotations.NullMarked;

/** Plans the methods of one class. */
@NullMarked
public interface MethodPlanner {
  /** Returns a planner that runs no analysis and gives every method the empty plan. */
  static MethodPlanner none() {
    return (facts, compact) -> MethodPlan.EMPTY;
  }

  /**
   * Plans a method whose accesses are checked, without modifying it.
   *
   * @param compact whether the hooks must be short, which rules out extra locals
   */
  MethodPlan plan(MethodFacts facts, boolean compact);
}
