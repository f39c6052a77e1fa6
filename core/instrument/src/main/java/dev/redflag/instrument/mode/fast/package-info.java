/** Instrumentation for fast mode, in which hot sites retire. */
package dev.redflag.instrument.mode.fast;
