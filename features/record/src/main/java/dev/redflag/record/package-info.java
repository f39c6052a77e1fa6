/** Records the events of a run in a trace file. */
package dev.redflag.record;
