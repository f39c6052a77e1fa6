/** Runs two calls on one borrowed connection as if each had its own, and rolls them back. */
@NullMarked
package dev.redflag.rows.jdbc;

import org.jspecify.annotations.NullMarked;
