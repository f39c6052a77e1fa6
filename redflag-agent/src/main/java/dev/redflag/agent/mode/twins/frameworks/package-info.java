/** Lets each test framework run its tests as twins, and reports their results to it. */
@NullMarked
package dev.redflag.agent.mode.twins.frameworks;

import org.jspecify.annotations.NullMarked;
