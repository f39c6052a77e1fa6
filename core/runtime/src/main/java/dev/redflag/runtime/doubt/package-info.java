/** Finds the reasons why a race that happens-before has detected may not be real. */
@NullMarked
package dev.redflag.runtime.doubt;

import org.jspecify.annotations.NullMarked;
