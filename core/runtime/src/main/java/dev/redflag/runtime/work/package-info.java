/**
 * Which test each thread works for. A test is followed through the tasks that it submits and the
 * threads that it starts.
 */
@NullMarked
package dev.redflag.runtime.work;

import org.jspecify.annotations.NullMarked;
