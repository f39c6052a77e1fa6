/** Numeric kernels whose loops are in third-party libraries. */
package dev.redflag.benchmarks.numeric;
