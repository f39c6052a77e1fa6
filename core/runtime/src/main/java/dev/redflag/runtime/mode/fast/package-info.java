/**
 * Fast mode: sites retire after a number of checked executions, and are re-armed later.
 *
 * <p>Skipping an access can only lose a race. Synchronization is never skipped, so a race that is
 * reported is as real as in precise mode.
 */
package dev.redflag.runtime.mode.fast;
