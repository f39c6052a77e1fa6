/** Lets the explorer take the tests of each framework, and launches them in a worker JVM. */
@NullMarked
package dev.redflag.explore.frameworks;

import org.jspecify.annotations.NullMarked;
