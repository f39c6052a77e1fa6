/** What instrumented code needs while calls are rehearsed on a database. */
@NullMarked
package dev.redflag.runtime.mode.rows;

import org.jspecify.annotations.NullMarked;
