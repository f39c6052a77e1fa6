/** Runs the two twins of one test, whatever its framework. */
@NullMarked
package dev.redflag.twins.round;

import org.jspecify.annotations.NullMarked;
