/** Parts of libraries' own test suites. */
package dev.redflag.benchmarks.suites;
