/** Adds schedule exploration to a fully instrumented run. */
@NullMarked
package dev.redflag.agent.mode.explore;

import org.jspecify.annotations.NullMarked;
