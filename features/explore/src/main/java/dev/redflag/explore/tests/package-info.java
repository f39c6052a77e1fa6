/** Decides which tests are explored, and runs them under the scheduler in a worker or a replay. */
@NullMarked
package dev.redflag.explore.tests;

import org.jspecify.annotations.NullMarked;
