/** Instrumentation of tests and of JDBC classes, for rehearsals on a database. */
@NullMarked
package dev.redflag.instrument.mode.rows;

import org.jspecify.annotations.NullMarked;
