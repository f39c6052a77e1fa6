/** Registers twins and rehearsals with the agent. */
@NullMarked
package dev.redflag.agent.repeat;

import org.jspecify.annotations.NullMarked;
