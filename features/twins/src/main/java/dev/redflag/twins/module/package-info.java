/** Registers twins with the agent. */
@NullMarked
package dev.redflag.twins.module;

import org.jspecify.annotations.NullMarked;
