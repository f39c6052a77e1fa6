/** Starts worker JVMs, talks to them, and has a new one confirm each failure. */
@NullMarked
package dev.redflag.explore.worker;

import org.jspecify.annotations.NullMarked;
