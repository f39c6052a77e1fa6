/**
 * Declares synchronization that Redflag cannot observe, such as a handover through native code, a
 * device or another process, and marks intended races. Without the agent, this API has no effect.
 *
 * @since 0.1.0
 */
package dev.redflag.api;
