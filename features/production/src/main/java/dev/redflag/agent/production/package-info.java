/** Registers the production detectors with the agent. */
@NullMarked
package dev.redflag.agent.production;

import org.jspecify.annotations.NullMarked;
