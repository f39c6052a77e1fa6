/** The state, history and registry of threads. */
package dev.redflag.runtime.thread;
