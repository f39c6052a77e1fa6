/** Instruments one class. {@link dev.redflag.instrument.Instrumenter} is the entry point. */
package dev.redflag.instrument;
