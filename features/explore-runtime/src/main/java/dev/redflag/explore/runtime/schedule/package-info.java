/**
 * The scheduler, which runs one thread at a time, and the record of what it did.
 *
 * <p>The program uses its real monitors, locks and queues. The scheduler only models what can block
 * a thread: monitor owners, wait sets, park permits and deadlines. Its handovers are invisible to
 * the race detector, because this code is not instrumented.
 */
@NullMarked
package dev.redflag.explore.runtime.schedule;

import org.jspecify.annotations.NullMarked;
