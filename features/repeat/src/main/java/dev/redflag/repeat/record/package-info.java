/** What the ordinary run records about its tests and its JVMs, and what a repetition is to run. */
@NullMarked
package dev.redflag.repeat.record;

import org.jspecify.annotations.NullMarked;
