/**
 * Skips the accesses of a thread that works alone. {@link dev.redflag.runtime.lone.LoneThread}
 * holds the phase, and {@link dev.redflag.runtime.lone.OtherThreads} decides when it may begin.
 */
@NullMarked
package dev.redflag.runtime.lone;

import org.jspecify.annotations.NullMarked;
