/** Emitters for calls of JDK methods that access memory or synchronize. */
package dev.redflag.instrument.weave.calls;
