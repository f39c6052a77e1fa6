/** Instrumentation of tests and of JDBC classes, for rehearsals on a database. */
@NullMarked
package dev.redflag.rows.instrument;

import org.jspecify.annotations.NullMarked;
