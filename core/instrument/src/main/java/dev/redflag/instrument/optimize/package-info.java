/**
 * Optional analyses that remove or combine checks. {@link Optimizer} runs them and returns an
 * immutable {@link MethodPlan}. They never modify code.
 */
package dev.redflag.instrument.optimize;
