package dev.redflag.instrument.mode.fast;

import dev.redflag.instrument.flow.AccessShapes;
import dev.redflag.instrument.flow.MethodFacts;
import dev.redflag.instrument.optimize.MethodPlan;
import dev.redflag.instrument.optimize.MethodPlanner;
import org.jspecify.annotations.NullMarked;

/**
 * Plans a method without optimizations, because its hot sites retire anyway. Only the access shapes
 * are analyzed, so that findings are classified as in precise mode.
 */
@NullMarked
public final class FastPlanner implements MethodPlanner {
  @Override
  public MethodPlan plan(MethodFacts facts, boolean compact) {
    return MethodPlan.ofShapes(AccessShapes.of(facts.method));
  }
}
