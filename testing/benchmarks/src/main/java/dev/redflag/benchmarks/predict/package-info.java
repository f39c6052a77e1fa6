/** Measures how prediction scales with the length of a trace. */
package dev.redflag.benchmarks.predict;
