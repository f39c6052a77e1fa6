/** Runs two calls on one borrowed connection as if each had its own, and rolls them back. */
@NullMarked
package dev.redflag.agent.mode.rows.jdbc;

import org.jspecify.annotations.NullMarked;
