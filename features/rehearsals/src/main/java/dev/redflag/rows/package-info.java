/** Rehearses the calls of tests, to find races on database rows. */
@NullMarked
package dev.redflag.rows;

import org.jspecify.annotations.NullMarked;
