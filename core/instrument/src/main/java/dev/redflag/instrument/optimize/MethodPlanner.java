package dev.redflag.instrument.optimize;

import dev.redflag.instrument.flow.MethodFacts;
import org.jspecify.annotations.NullMarked;

/** Plans the methods of one class. */
@NullMarked
public interface MethodPlanner {

  /**
   * Plans a method whose accesses are checked, without modifying it.
   *
   * @param compact whether the hooks must be short, which rules out extra locals
   */
  MethodPlan plan(MethodFacts facts, boolean compact);
}
