/** Registers twins and rehearsals with the agent. */
@NullMarked
package dev.redflag.agent.mode.repeat;

import org.jspecify.annotations.NullMarked;
