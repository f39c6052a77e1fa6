/** Registers the production detectors with the agent. */
@NullMarked
package dev.redflag.production;

import org.jspecify.annotations.NullMarked;
