/** Registers twins and rehearsals with the agent. */
@NullMarked
package dev.redflag.repeat;

import org.jspecify.annotations.NullMarked;
