/** Emitters for calls that read or write non-thread-safe JDK objects. */
package dev.redflag.instrument.weave.calls.state;
