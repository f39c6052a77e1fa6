/** Instrumentation for the production detectors. */
package dev.redflag.instrument.mode;
