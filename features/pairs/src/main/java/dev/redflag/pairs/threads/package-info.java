/** Finds the code that runs while the main thread is the only thread of the program. */
package dev.redflag.pairs.threads;
