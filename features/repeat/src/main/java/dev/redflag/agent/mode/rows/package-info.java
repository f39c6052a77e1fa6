/** Rehearses the calls of tests, to find races on database rows. */
@NullMarked
package dev.redflag.agent.mode.rows;

import org.jspecify.annotations.NullMarked;
