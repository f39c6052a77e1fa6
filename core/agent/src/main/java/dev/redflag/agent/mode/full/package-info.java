/** Full instrumentation, for the detectors that observe all synchronization. */
package dev.redflag.agent.mode.full;
