/** The threads of the program as the scheduler sees them, and the points at which they stop. */
@NullMarked
package dev.redflag.explore.runtime.model;

import org.jspecify.annotations.NullMarked;
