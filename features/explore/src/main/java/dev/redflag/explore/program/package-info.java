/** Runs a program many times in one JVM, each time from a fresh state. */
@NullMarked
package dev.redflag.explore.program;

import org.jspecify.annotations.NullMarked;
