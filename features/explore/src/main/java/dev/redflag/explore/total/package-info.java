/**
 * Divides the total time of a build among its tests, over all its JVMs and over successive runs.
 */
@NullMarked
package dev.redflag.explore.total;

import org.jspecify.annotations.NullMarked;
