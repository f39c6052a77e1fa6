/** The private fields of other libraries that the agent reads, and the releases that have them. */
@NullMarked
package dev.redflag.agent.mode.libraries;

import org.jspecify.annotations.NullMarked;
