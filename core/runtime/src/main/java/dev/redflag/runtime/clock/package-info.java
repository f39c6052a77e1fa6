/** Epochs and vector clocks. */
package dev.redflag.runtime.clock;
