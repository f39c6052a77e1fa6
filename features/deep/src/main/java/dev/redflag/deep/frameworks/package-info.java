/** Finds out from each test framework how another JVM can reach a test. */
@NullMarked
package dev.redflag.deep.frameworks;

import org.jspecify.annotations.NullMarked;
