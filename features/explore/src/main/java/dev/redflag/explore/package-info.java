/** Adds schedule exploration to a fully instrumented run. */
@NullMarked
package dev.redflag.explore;

import org.jspecify.annotations.NullMarked;
