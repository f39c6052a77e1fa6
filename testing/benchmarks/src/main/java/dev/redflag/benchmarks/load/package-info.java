/** Keeps a server under steady load, and compares two JVMs that run it at the same time. */
package dev.redflag.benchmarks.load;
