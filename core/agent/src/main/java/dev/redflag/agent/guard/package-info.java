/**
 * The guard of every mode that repeats tests. A repetition may change only what this build has
 * created, or what the user has named.
 */
@NullMarked
package dev.redflag.agent.guard;

import org.jspecify.annotations.NullMarked;
