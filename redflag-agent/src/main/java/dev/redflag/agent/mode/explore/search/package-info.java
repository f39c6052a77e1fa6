/** Runs many schedules of one subject, and verifies, shrinks, describes and replays a failure. */
@NullMarked
package dev.redflag.agent.mode.explore.search;

import org.jspecify.annotations.NullMarked;
