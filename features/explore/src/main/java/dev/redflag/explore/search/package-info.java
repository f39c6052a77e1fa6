/** Runs many schedules of one subject in this JVM, and checks, shrinks and replays a failure. */
@NullMarked
package dev.redflag.explore.search;

import org.jspecify.annotations.NullMarked;
